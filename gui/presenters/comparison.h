// Two runs under one playhead: where one is shown at a moment, so is the other. What they have in common and how they
// differ is found off the window's thread, once both are over.
#pragma once

#include <array>
#include <memory>
#include <optional>

#include <QObject>

#include "models/job.h"
#include "presenters/playback.h"
#include "presenters/run_session.h"
#include "scenario/scenario.h"
#include "view/comparison/runs_compared.h"
#include "view/marks.h"

namespace orrery::gui {

class Comparison final : public QObject {
  Q_OBJECT
 public:
  struct Side {
    std::unique_ptr<RunSession> session;
    Show show;
    std::unique_ptr<view::Marks> marks;
  };

  // The error is one line.
  static tl::expected<std::unique_ptr<Comparison>, QString> open(const QString& a, const QString& b);

  const std::array<Side, 2>& sides() const { return sides_; }
  // Drives the run that goes on for longer.
  Playback& playback() { return *playback_; }
  // Nothing as long as it is looked for.
  const std::optional<view::RunsCompared>& found() const { return found_; }

 signals:
  void compared();
  void failed(const QString& why);

 private:
  explicit Comparison(std::array<Side, 2> sides);
  void tie(RunSession& from, RunSession& to);
  void lookForParting();
  void readOn(Side& side);

  std::array<Side, 2> sides_;
  Playback* playback_ = nullptr;
  bool isFollowing_ = false;  // what moves now moves because the other did
  std::optional<view::RunsCompared> found_;
  Job search_;
};

}  // namespace orrery::gui
