// The picture of a shipped scenario. It comes from a run, and is then kept in the user's cache folder.
#pragma once

#include "models/job.h"
#include "presenters/child_run.h"
#include "view/picture.h"

namespace orrery::gui {

class Thumbnail {
 public:
  explicit Thumbnail(const QString& scenario);

  // Has no shapes until it is made, or if the run fails.
  const picture::Diagram& diagram() const { return diagram_; }
  bool isRunning() const { return run_ != nullptr; }
  // Each acts only once. make() follows load(), and does nothing if that has found the picture in the cache.
  void load();
  void make(const QString& program, const std::function<void()>& onDone);

 private:
  QString scenario_, cacheFile_;
  std::string source_;  // Orrery's version and the scenario's text
  picture::Diagram diagram_;
  bool wasStarted_ = false;
  std::unique_ptr<ChildRun> run_;
  Job job_;
};

}  // namespace orrery::gui
