// The claim of a run, and the same figure of the runs that it is compared with.
#pragma once

#include <memory>
#include <vector>

#include "models/job.h"
#include "presenters/child_run.h"
#include "view/claim/framing.h"

namespace orrery::gui {

// Works in the background, on one run at a time. The destructor cancels the rest.
class Claims final : public QObject {
  Q_OBJECT
 public:
  struct Source {
    QString path = {};    // of a finished run file
    RunOrder order = {};  // run first if there is no path
    QString name = {};    // of its line; empty: the variant's title
    scene::Precedent precedent = {};
  };

  // The first source decides the figure. `program` is the command orrery. Call it once.
  void read(std::vector<Source> sources, const QString& program = {});

  // Those read so far, in the order of their sources.
  const std::vector<scene::Claim>& all() const { return all_; }
  const scene::Claim* at(std::size_t position) const { return position < all_.size() ? &all_[position] : nullptr; }
  bool hasStarted() const { return !sources_.empty(); }
  bool isBusy() const { return next_ < sources_.size(); }
  // The variant that is running, or else why a line is missing. Usually empty.
  QString status() const;
  // The scenario's `result` with the figures of all runs; empty until they have been read.
  const std::string& closingSentence() const { return closing_; }

  // The variant that was run in the background and differs most; nullptr if there is none, or not yet.
  scene::RivalRun* rival() const { return rival_.get(); }

 signals:
  void changed();

 private:
  void startNext();
  void measure();
  void skip(const QString& why);
  void conclude();
  void chooseRival();

  QString program_, failure_;
  std::vector<Source> sources_;
  std::size_t next_ = 0;
  std::vector<std::unique_ptr<ChildRun>> runs_;
  std::vector<scene::Claim> all_;
  std::vector<QString> paths_;  // of their runs
  std::unique_ptr<scene::RivalRun> rival_;
  std::string closing_;
  Job job_;
};

}  // namespace orrery::gui
