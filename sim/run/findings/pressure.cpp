#include "run/findings/pressure.h"

#include <algorithm>

#include "base/core/check.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

double share_of_victims(const Strike& strike) {
  double share = 1;
  for (const GroupSpec* group : strike.groups) {
    const auto hit = std::ranges::count_if(group->nodes, [&](NodeId node) { return strike.hits(node); });
    share = std::min(share, static_cast<double>(hit) / static_cast<double>(group->nodes.size()));
  }
  return share;
}

double share_of_slowness(const Strike& strike) { return strike.factor ? share_of_factor(*strike.factor) : 1; }

Duration mean_wait(const Strike& strike) { return strike.waited / std::max<std::int64_t>(1, strike.calls); }

// The share of a request's time that is due to the fault, if the request meets it.
double share_of_request(const Strike& strike, Duration usual) {
  if (strike.calls == 0) return 0;
  const double added = strike.delay.value_or(share_of_slowness(strike) * mean_wait(strike).seconds());
  // A delay can be infinite.
  return added > 0 ? 1 - usual.seconds() / (added + usual.seconds()) : 0;
}

// In seconds of the usual load. After the fault, the work drains as Strike::is_long_over() assumes. It goes on below
// zero, so that two faults that have ended keep their order.
double work_left(const Pressure& pressure, Instant from, Instant time) {
  const Instant end = std::min(pressure.end, time);
  const Duration active = std::max(Duration(), end - std::max(pressure.strike->begin, from));
  return pressure.rate * active.seconds() - (time - end).seconds();
}

}  // namespace

Pressure pressure_on_calls(const Strike& strike) {
  return {&strike, share_of_victims(strike) * share_of_slowness(strike) * strike.rate,
          strike.end == Instant::max() ? strike.end : strike.end + mean_wait(strike)};
}

Pressure pressure_on_workers(const Strike& strike, Duration usual) {
  if (strike.verb->impact == FaultImpact::loads) return {&strike, strike.factor.value_or(1) - 1};
  return {&strike, share_of_victims(strike) * share_of_request(strike, usual)};
}

bool feeds_queues(const Strike& strike, Duration usual) {
  return strike.verb->impact == FaultImpact::loads || share_of_request(strike, usual) >= kReasonShare;
}

const Strike* heaviest_of(std::span<const Pressure> pressures, Instant since, Instant time) {
  // The system kept up until the last fault before `since`, and had caught up after those that were over by then.
  Instant from = Instant::start();
  for (const Pressure& one : pressures)
    if (one.strike->begin <= since) from = std::max(from, one.strike->begin);
  const auto work = [&](const Pressure& one, Instant when) {
    return work_left(one, one.end < since ? since : from, when);
  };
  const Pressure* heaviest = nullptr;
  for (const Pressure& one : pressures) {
    const Strike& strike = *one.strike;
    ORRERY_CHECK(strike.begin <= time, "a fault that exerts pressure to have begun");
    // A queue that has lasted without a fault's work may sustain itself. A later fault must outweigh that time.
    double unexplained = (strike.begin - since).seconds();
    if (heaviest != nullptr) unexplained = std::min(unexplained, -work(*heaviest, strike.begin));
    if (work(one, std::min(one.end, time)) < unexplained) continue;
    if (heaviest == nullptr || work(one, time) > work(*heaviest, time)) heaviest = &one;
  }
  return heaviest != nullptr ? heaviest->strike : nullptr;
}

}  // namespace orrery::findings
