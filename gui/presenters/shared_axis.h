// The stretch of time that every view below the stage shows: one for each session.
#pragma once

#include <optional>

#include <QObject>

#include "presentation/marks.h"
#include "presentation/timeline_axis.h"
#include "presenters/run_session.h"

namespace orrery::gui {

class SharedAxis final : public QObject {
  Q_OBJECT
 public:
  // Made where the session has none yet, and gone with it.
  static SharedAxis& of(RunSession& session);

  const TimeSpan& span() const { return span_; }
  // But for a passage that is followed.
  bool showsAll() const { return showsAll_; }
  TimeSpan chosenSpan() const { return before_.value_or(span_); }
  void show(TimeSpan span);
  void zoom(double factor, Instant fixed);
  void pan(Duration by);
  void fitRun();
  // The chain that was asked for, or what is around the moment shown.
  void fitEvents();
  // Shows the passage that is played slowly, and once there is none what was shown before. `glides`: a step of the way
  // there with each call. Whoever zooms meanwhile keeps what he chose until the next passage.
  void follow(const std::optional<TimeSpan>& played, bool glides);
  // A passage lasts milliseconds, which only a view of single messages can fill.
  void setFollowsPassages(bool follows);

  // The run's faults stand as bands in every view of the axis. They must outlive the views; nullptr: none are known.
  void setMarks(const Marks* marks) { marks_ = marks; }
  const Marks* marks() const { return marks_; }

 signals:
  void changed();

 private:
  explicit SharedAxis(RunSession& session);
  void set(TimeSpan span);

  RunSession& session_;
  TimeSpan span_;
  const Marks* marks_ = nullptr;
  bool showsAll_ = true;            // and goes on to as the run goes on
  std::optional<TimeSpan> before_;  // what was shown before the passage
  std::optional<TimeSpan> passage_;
  bool followsPassages_ = true;
  bool isPassageLeft_ = false;      // by whoever zoomed
};

}  // namespace orrery::gui
