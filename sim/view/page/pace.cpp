#include "view/page/pace.h"

#include <algorithm>
#include <cmath>

#include "view/run_scenario.h"

namespace orrery::page {

namespace {

// Outside slow motion, a run plays in real time, or faster if that would take over half a minute.
constexpr view::Rate kRealTime = 1'000'000;
constexpr std::int64_t kLongestPlaybackMs = 30'000;
// Nobody watches more than this in slow motion, and finding what to follow is costly.
constexpr std::size_t kMostStretches = 3'000, kMostHolds = 300;

}  // namespace

Pace::Pace(const Source& source) : times{source.begin.nanoseconds()}, watched{0} {
  view::SlowMotion motion = view::slowMotionOf(source.file, source.show);
  const view::Rate usual = std::max(kRealTime, (source.end - source.begin).nanoseconds() / kLongestPlaybackMs);
  Instant now = source.begin;
  std::size_t stretches = 0;
  do {
    const bool follows = ++stretches < kMostStretches;
    const view::PacedStretch* stretch = follows ? motion.at(now) : nullptr;
    const view::Rate rate = stretch == nullptr ? usual : std::min(usual, stretch->rate);
    const Instant then = follows ? std::min(motion.nextChange(now), source.end) : source.end;
    if (rate < usual) slow.push_back({now, then - now});
    times.push_back(then.nanoseconds());
    watched.push_back(watched.back() + static_cast<double>((then - now).nanoseconds()) / static_cast<double>(rate));
    now = then;
  } while (now < source.end);
  for (const auto* moment = motion.after(source.before_first());
       moment != nullptr && moment->event <= source.run.last && holds.size() < kMostHolds;
       moment = motion.after(moment->event))
    holds.push_back(source.position(moment->event));
}

double Pace::watched_at(Instant time) const {
  const auto after = static_cast<std::size_t>(std::ranges::upper_bound(times, time.nanoseconds()) - times.begin());
  if (after == 0) return 0;
  if (after == times.size()) return watched.back();
  const auto length = static_cast<double>(times[after] - times[after - 1]);
  return std::lerp(watched[after - 1], watched[after],
                   static_cast<double>(time.nanoseconds() - times[after - 1]) / length);
}

Json Pace::json() const { return {{"times", times}, {"watched", watched}, {"holds", holds}}; }

}  // namespace orrery::page
