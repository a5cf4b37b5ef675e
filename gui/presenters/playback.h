// Playing a run: three times, as in OMNeT++'s Qtenv. Wall time passes by itself; animation time passes while the run
// is played; simulated time follows it at the speed chosen, slower where slow motion says so, and stands still for a
// while at what would otherwise be over in no time.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include "view/marks.h"
#include "view/slow_motion.h"

namespace orrery::gui {

class RunSession;

class Playback final : public QObject {
  Q_OBJECT
 public:
  // The session and the marks must outlive this.
  Playback(RunSession& session, const view::Marks& marks, QObject* parent = nullptr);

  // From slowest to fastest: 0.0001 to 100 simulated seconds a second, in steps of 1, 2, 5.
  static std::span<const view::Rate> rates();
  static int stepOfLife();  // the position of as fast as life
  // "1x", "0.02x": one is as fast as life.
  static QString rateText(view::Rate rate);

  bool isPlaying() const { return isPlaying_; }
  bool isHolding() const { return hold_ > Duration(); }
  int speedStep() const { return speedStep_; }
  view::Rate rate() const { return rates()[static_cast<std::size_t>(speedStep_)]; }
  // What it comes to at this moment.
  view::Rate effectiveRate() const;
  // What it is slowed down for, in few words: "RequestVote on its way"; empty where it is as fast as was chosen.
  QString slowFor() const;
  // Who waits for his disk or for a result, where that is told; and the passage around, which is shown slowly.
  std::vector<view::FollowedWait> waits() const;
  std::optional<view::TimeSpan> passage() const;
  bool isSlowMotionOn() const { return slowMotionOn_; }
  Duration animationTime() const { return animation_; }

  // `beside`: of another run that is shown with this one. Of the two the slower one holds.
  void setSlowMotion(view::SlowMotion slowMotion, view::SlowMotion beside = {});
  void setSlowMotionOn(bool on);
  void setSpeedStep(int step);

  void play();
  void pause();
  void toggle();
  void faster() { setSpeedStep(speedStep_ + 1); }
  void slower() { setSpeedStep(speedStep_ - 1); }
  // These pause: whoever steps wants to look. A step ends at the next event, or where a message that it ends is half
  // way.
  void stepOn();
  void stepBack();
  void toNextMark();
  // Plays to the next mark, or else to the end, and pauses there; while it does so, goes there at once.
  void playToNextMark();
  void toPreviousMark();
  void toStart();
  void toEnd();

  // Lets so much wall time pass. The presenter's own timer calls this while it plays; tests do it themselves.
  void advance(Duration wall);
  // Whether a timer of its own drives it; true unless a test says otherwise.
  void setSelfDriven(bool selfDriven) { selfDriven_ = selfDriven; }

 signals:
  void changed();   // playing or not, speed, slow motion
  void animated();  // animation time went on
  void askedBeyondEnd();  // playToNextMark() at the end of the run

 private:
  void run(Duration wall);
  // nullptr where neither run is slowed down.
  const view::PacedStretch* slowest(Instant time) const;
  // What was chosen holds for slow motion, too: twice as fast is twice as fast everywhere.
  view::Rate slowed(view::Rate limit) const;
  // Where a step to the event pauses on the way; nothing where there is nothing to be seen.
  std::optional<Instant> halfWayTo(RecordId event, Instant from) const;

  RunSession& session_;
  const view::Marks& marks_;
  mutable view::SlowMotion slowMotion_, beside_;  // they read what they are asked for
  bool slowMotionOn_ = true;
  bool isPlaying_ = false;
  bool selfDriven_ = true;
  int speedStep_;
  std::optional<view::SlowMotion::Moment> playsTo_;
  bool playsToEnd_ = false;  // of playsTo_: there is no mark before the end
  view::Rate hurry_ = 0;  // at least, on the way there, where there is nothing to follow
  Duration animation_;
  Duration hold_;          // wall time for which simulated time still stands still
  std::int64_t rest_ = 0;  // of a simulated nanosecond, in millionths
  QTimer timer_;
  QElapsedTimer clock_;
};

}  // namespace orrery::gui
