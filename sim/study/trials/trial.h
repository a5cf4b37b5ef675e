// A trial is a run that judges a design. It ends when its result is known, and not at `run_for`.
//
// 1. After the last fault, the load goes on until the system has recovered, or clearly will not.
// 2. If accepted work is then unfinished, the clients stop, and the system gets the time of its longest timer.
//
// Each step is an ordinary run, which repeats the previous one and goes further. So the findings alone say what a
// recovery is, and `orrery run` shows the same harm with the step's overrides.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <span>

#include "run/findings/finding.h"
#include "run/outcome.h"
#include "study/trials/options.h"

namespace orrery::trials {

// The last fault begins at `calm` and ends after `fault`, which is zero if it has no end. The load goes on for
// `aftermath`, and the run goes on without load for `drain`.
struct Timing {
  Duration calm, fault, aftermath, drain = {};

  Instant begin() const { return Instant::at(calm); }
  Instant end() const { return Instant::at(calm + fault); }
  Duration loaded() const { return calm + fault + aftermath; }
  Duration length() const { return loaded() + drain; }
  auto operator<=>(const Timing&) const = default;
};

// What goes on when a run ends.
struct Outlook {
  bool has_harm = false;
  bool has_growing_queue = false;
  bool has_unfinished_work = false;  // of consumers
  bool has_group_down = false;
  bool has_open_requests = false;  // see has_uncounted_requests()

  // A group that a fault without an end has taken down is only that fault.
  bool is_unrecovered(const Timing& timing) const { return has_harm || (has_group_down && timing.fault > Duration()); }
};

// Whether it is a harm that can end. Damage stays, and a background of errors does not belong to any fault.
bool can_end(const RunFinding& finding);
Outlook outlook_of(std::span<const RunFinding> findings);
// The outcome takes overdue requests as failed. But many others can still be open, as in the backoff of a retry.
bool has_uncounted_requests(const RunResult& result, const RunOutcome& outcome);

// How long after the end of the last fault the harms were over; nothing if one has not ended, or has no known end.
std::optional<Duration> recovery_of(std::span<const RunFinding> findings, const Timing& timing);
// A first step for a fault like one from which the system has recovered in that time.
Timing until_recovery(Timing timing, Duration recovery);

// A system that shows no sign of recovery by then is unlikely to recover.
Instant end_of_patience(const Timing& timing);

// The next step under load; nothing if the system has recovered, or clearly will not. `records` are those of the run.
std::optional<Timing> prolonged(const Scenario& scenario, const Timing& timing, const Outlook& outlook,
                                std::uint64_t records);
// The step without load; nothing if no work is unfinished.
std::optional<Timing> drained(const Scenario& scenario, const Timing& timing, const Outlook& outlook);

// They set the length of the run, and stop the clients if the timing has a drain.
Overrides length_overrides(const Scenario& scenario, const Timing& timing);

// The findings of a whole trial. The step without load tells how long the work really waited, and what became of it.
std::vector<RunFinding> with_drain(std::vector<RunFinding> loaded, std::span<const RunFinding> drain);

}  // namespace orrery::trials
