#include "presenters/playback.h"

#include <algorithm>
#include <array>

#include "models/qt_text.h"
#include "presenters/run_session.h"
#include "view/cards/phrases.h"

namespace orrery::gui {

namespace {

constexpr std::array<view::Rate, 19> kRates = {
    100,     200,     500,       1'000,     2'000,     5'000,      10'000,     20'000,     50'000,     100'000,
    200'000, 500'000, 1'000'000, 2'000'000, 5'000'000, 10'000'000, 20'000'000, 50'000'000, 100'000'000};
constexpr view::Rate kLife = 1'000'000;
constexpr int kFrameMs = 16;
// A frame that took longer than this is not caught up with: the run goes on from where one saw it last.
constexpr Duration kLongestFrame = Duration::milliseconds(100);
// How long something that takes no time is looked at.
constexpr Duration kHold = Duration::milliseconds(1000);
// On the way to the next mark a stretch in which there is nothing to follow takes no longer than this.
constexpr std::int64_t kLongestWayMs = 3'000;
constexpr std::int64_t kNsInMs = 1'000'000;

}  // namespace

Playback::Playback(RunSession& session, const view::Marks& marks, QObject* parent)
    : QObject(parent), session_(session), marks_(marks), speedStep_(stepOfLife()) {
  timer_.setTimerType(Qt::PreciseTimer);
  connect(&timer_, &QTimer::timeout, this, [this] {
    advance(std::min(kLongestFrame, Duration::nanoseconds(clock_.nsecsElapsed())));
    clock_.restart();
  });
}

std::span<const view::Rate> Playback::rates() { return kRates; }

int Playback::stepOfLife() { return static_cast<int>(std::find(kRates.begin(), kRates.end(), kLife) - kRates.begin()); }

QString Playback::rateText(view::Rate rate) {
  return QString::number(static_cast<double>(rate) / static_cast<double>(kLife), 'g', 2) + QStringLiteral("×");
}

view::Rate Playback::slowed(view::Rate limit) const { return std::min(rate(), std::max<view::Rate>(1, limit * rate() / kLife)); }

const view::PacedStretch* Playback::slowest(Instant time) const {
  if (!slowMotionOn_) return nullptr;
  const view::PacedStretch* own = slowMotion_.at(time);
  const view::PacedStretch* other = beside_.at(time);
  return own == nullptr || (other != nullptr && other->rate < own->rate) ? other : own;
}

view::Rate Playback::effectiveRate() const {
  const view::PacedStretch* stretch = slowest(session_.time());
  return stretch == nullptr ? rate() : slowed(stretch->rate);
}

QString Playback::slowFor() const {
  if (effectiveRate() == rate()) return {};
  const view::PacedStretch* stretch = slowest(session_.time());
  if (stretch->message)
    return tr("%1 in flight").arg(qt(scene::phrase::spaced(session_.file().name(stretch->message->name))));
  if (!stretch->wait) return tr("waiting");
  switch (stretch->wait->what) {
    case view::FollowedWait::For::patience:
      return tr("waiting for the %1").arg(qt(scene::phrase::timer(session_.file().name(stretch->wait->timer))));
    case view::FollowedWait::For::disk: return tr("waiting for a disk sync");
    case view::FollowedWait::For::work: return tr("waiting for a response");
  }
  return {};
}

std::vector<view::FollowedWait> Playback::waits() const { return slowMotion_.waits(session_.time()); }

std::optional<view::TimeSpan> Playback::passage() const {
  return slowMotionOn_ ? slowMotion_.passage(session_.time()) : std::nullopt;
}

void Playback::setSlowMotion(view::SlowMotion slowMotion, view::SlowMotion beside) {
  slowMotion_ = std::move(slowMotion);
  beside_ = std::move(beside);
  emit changed();
}

void Playback::setSlowMotionOn(bool on) {
  if (on == slowMotionOn_) return;
  slowMotionOn_ = on;
  hold_ = {};
  emit changed();
}

void Playback::setSpeedStep(int step) {
  step = std::clamp(step, 0, static_cast<int>(kRates.size()) - 1);
  if (step == speedStep_) return;
  speedStep_ = step;
  emit changed();
}

void Playback::play() {
  if (isPlaying_) return;
  // At the end there is nothing left to play: it starts over.
  if (!session_.isRecording() && session_.event() == session_.last() && session_.time() >= session_.reached())
    session_.seek(Instant::start());
  isPlaying_ = true;
  hold_ = {};
  clock_.start();
  if (selfDriven_) timer_.start(kFrameMs);
  emit changed();
}

void Playback::pause() {
  if (!isPlaying_) return;
  isPlaying_ = false;
  playsTo_.reset();
  hurry_ = 0;
  hold_ = {};
  timer_.stop();
  emit changed();
}

void Playback::toggle() { isPlaying_ ? pause() : play(); }

std::optional<Instant> Playback::halfWayTo(RecordId event, Instant from) const {
  const auto& messages = session_.frame().messages;
  const auto ending =
      std::find_if(messages.begin(), messages.end(), [&](const auto& one) { return one.ends == event; });
  if (ending == messages.end() || !slowMotion_.shows(*ending)) return std::nullopt;
  const Duration left = ending->arrives - from;
  // One that is farther was seen on its way when others stepped.
  if (left * 2 <= ending->arrives - ending->sent + Duration::nanoseconds(2)) return std::nullopt;
  return from + left / 2;
}

void Playback::stepOn() {
  pause();
  const std::optional<Instant> half = halfWayTo(next(session_.event()), session_.time());
  half ? session_.seek(*half) : session_.step(1);
}

void Playback::stepBack() {
  pause();
  const RecordId here = session_.event();
  const Instant time = session_.time();
  session_.seekEvent(here);
  // Half way to the next event: what happened last is one step back.
  if (session_.time() < time || here == RecordId{}) return;
  session_.step(-1);
  if (const std::optional<Instant> half = halfWayTo(here, session_.time())) session_.seek(*half);
}

void Playback::toNextMark() {
  pause();
  if (const view::Mark* mark = marks_.after(session_.event())) session_.seekEvent(mark->event);
}

void Playback::playToNextMark() {
  const view::Mark* mark = marks_.after(session_.event());
  if (mark == nullptr && session_.time() >= session_.reached() && session_.event() == session_.last()) {
    if (!session_.isRecording()) emit askedBeyondEnd();
    return;
  }
  if (playsTo_) return mark != nullptr ? toNextMark() : toEnd();
  const view::SlowMotion::Moment goal = mark != nullptr ? view::SlowMotion::Moment{mark->event, mark->time}
                                                  : view::SlowMotion::Moment{session_.last(), session_.reached()};
  pause();
  play();
  playsTo_ = goal;
  playsToEnd_ = mark == nullptr;
  hurry_ = (goal.time - session_.time()).nanoseconds() / kLongestWayMs;
}

void Playback::toPreviousMark() {
  pause();
  if (const view::Mark* mark = marks_.before(session_.event()))
    session_.seekEvent(mark->event);
  else
    session_.seekEvent(RecordId{});
}

void Playback::toStart() {
  pause();
  session_.seekEvent(RecordId{});
}

void Playback::toEnd() {
  pause();
  session_.seek(session_.reached());
}

void Playback::advance(Duration wall) {
  if (!isPlaying_) return;
  animation_ += wall;
  const Duration held = std::min(hold_, wall);
  hold_ -= held;
  if (wall > held) run(wall - held);
  emit animated();
}

void Playback::run(Duration wall) {
  const Instant begin = session_.time();
  Instant now = begin;
  // A frame may cross from one speed into another.
  while (wall > Duration()) {
    const view::PacedStretch* stretch = slowest(now);
    const view::Rate rate = stretch == nullptr ? std::max(this->rate(), hurry_) : slowed(stretch->rate);
    const std::int64_t product = wall.nanoseconds() * rate + rest_;
    Instant then = now + Duration::nanoseconds(product / kNsInMs);
    rest_ = product % kNsInMs;
    Duration used = wall;
    const Instant edge =
        slowMotionOn_ ? std::min(slowMotion_.nextChange(now), beside_.nextChange(now)) : Instant::max();
    if (edge < then) {
      used = Duration::nanoseconds((edge - now).nanoseconds() * kNsInMs / rate) + Duration::nanoseconds(1);
      then = edge;
      rest_ = 0;
    }
    now = then;
    wall -= std::min(used, wall);
  }
  if (playsTo_ && playsTo_->time <= now) {
    if (playsToEnd_) return toEnd();
    const RecordId there = playsTo_->event;
    pause();
    return session_.seekEvent(there);
  }
  const view::SlowMotion::Moment* moment = slowMotionOn_ ? slowMotion_.after(session_.event()) : nullptr;
  if (moment != nullptr && moment->time <= std::min(now, session_.reached())) {
    hold_ = kHold;
    rest_ = 0;
    session_.seekEvent(moment->event);
    return;
  }
  session_.seek(now);
  if (now >= session_.reached() && !session_.isRecording()) pause();
}

}  // namespace orrery::gui
