// The stretch of time that every view below the stage shows: one for each session.
#pragma once

#include <optional>

#include <QObject>

#include "presenters/run_session.h"
#include "view/marks.h"
#include "view/timeline_axis.h"

namespace orrery::gui {

class SharedAxis final : public QObject {
  Q_OBJECT
 public:
  // Made where the session has none yet, and gone with it.
  static SharedAxis& of(RunSession& session);

  const view::TimeSpan& span() const { return span_; }
  // But for a passage that is followed.
  bool showsAll() const { return showsAll_; }
  view::TimeSpan chosenSpan() const { return before_.value_or(span_); }
  void show(view::TimeSpan span);
  void zoom(double factor, Instant fixed);
  void pan(Duration by);
  void fitRun();
  // The chain that was asked for, or what is around the moment shown.
  void fitEvents();
  // Shows the passage that is played slowly, and once there is none what was shown before. `glides`: a step of the way
  // there with each call. Whoever zooms meanwhile keeps what he chose until the next passage.
  void follow(const std::optional<view::TimeSpan>& played, bool glides);
  // A passage lasts milliseconds, which only a view of single messages can fill.
  void setFollowsPassages(bool follows);

  // The run's faults stand as bands in every view of the axis. They must outlive the views; nullptr: none are known.
  void setMarks(const view::Marks* marks) { marks_ = marks; }
  const view::Marks* marks() const { return marks_; }

 signals:
  void changed();

 private:
  explicit SharedAxis(RunSession& session);
  void set(view::TimeSpan span);

  RunSession& session_;
  view::TimeSpan span_;
  const view::Marks* marks_ = nullptr;
  bool showsAll_ = true;            // and goes on to as the run goes on
  std::optional<view::TimeSpan> before_;  // what was shown before the passage
  std::optional<view::TimeSpan> passage_;
  bool followsPassages_ = true;
  bool isPassageLeft_ = false;      // by whoever zoomed
};

}  // namespace orrery::gui
