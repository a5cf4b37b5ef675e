#include "run/findings/polls.h"

#include <algorithm>

#include "run/findings/thresholds.h"

namespace orrery::findings {

Polls::Polls(Duration run_for, std::span<const Fault> planned)
    : longest_(std::max(Duration::nanoseconds(1), run_for / kPolls)), shortest_(longest_) {
  // The time before the first fault begins or ends needs enough polls to show what is usual.
  for (const Fault& fault : planned) {
    const FaultSchedule& schedule = fault.schedule;
    if (!fault.is_enabled || !schedule.when.begin.fault.empty()) continue;
    const Duration begin = schedule.when.begin.offset;
    const Duration change = begin > Duration() ? begin : schedule.lasts.value_or(schedule.when.end.offset);
    const Duration step = (schedule.kind == FaultSchedule::Kind::every ? schedule.every : change) / kFewCases;
    if (step > Duration()) shortest_ = std::min(shortest_, step);
  }
}

Duration Polls::step_after(Instant poll) const {
  return std::clamp(poll.since_start() / kFewCases, shortest_, longest_);
}

}  // namespace orrery::findings
