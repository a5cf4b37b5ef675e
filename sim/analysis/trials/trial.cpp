#include "analysis/trials/trial.h"

#include <algorithm>
#include <vector>

#include <fmt/ranges.h>

#include "analysis/fuzz/recovery.h"
#include "core/check.h"
#include "faults/fault_times.h"
#include "run/outcome.h"

namespace orrery::trials {

namespace {

// Each step has so many times the aftermath of the previous one. Every system gets so many times the fault's length.
constexpr std::int64_t kGrowth = 4;
// A system gets more than that only in a run with at most so many Records.
constexpr double kRecordsMax = 600'000;

bool is_queue_growth(const RunFinding& finding) { return finding.evidence == "queue_growth"; }

}  // namespace

bool can_end(const RunFinding& finding) {
  const std::optional<Cost> cost = cost_of(finding);
  return is_in_outcome(finding) && cost != Cost::damaged && cost < Cost::degraded &&
         finding.basis != RunFinding::Basis::background;
}

Outlook outlook_of(std::span<const RunFinding> findings) {
  Outlook outlook;
  for (const RunFinding& finding : findings) {
    if (!finding.is_ongoing) continue;
    outlook.has_harm |= can_end(finding);
    if (finding.kind == Harm::backlog)
      (is_queue_growth(finding) ? outlook.has_growing_queue : outlook.has_unfinished_work) = true;
  }
  return outlook;
}

std::optional<Timing> prolonged(const Scenario& scenario, const Timing& timing, const Outlook& outlook,
                                std::uint64_t records) {
  ORRERY_CHECK(timing.drain == Duration(), "a step under load");
  const Timing next{timing.calm, timing.fault, std::max(timing.aftermath * kGrowth, timing.fault)};
  if (!outlook.has_harm || next == timing) return std::nullopt;
  if (timing.aftermath < timing.fault * kGrowth) return next;
  // A queue that still grows has nothing to do with the fault any more. Any other harm may end with a timer.
  const bool is_hopeless = outlook.has_growing_queue || timing.aftermath >= fuzz::recovery_limit(scenario);
  const double growth = next.length().seconds() / timing.length().seconds();
  if (is_hopeless || static_cast<double>(records) * growth > kRecordsMax) return std::nullopt;
  return next;
}

std::optional<Timing> drained(const Scenario& scenario, const Timing& timing, const Outlook& outlook) {
  ORRERY_CHECK(timing.drain == Duration(), "a step under load");
  if (!outlook.has_unfinished_work) return std::nullopt;
  return Timing{timing.calm, timing.fault, timing.aftermath, fuzz::recovery_limit(scenario)};
}

Overrides length_overrides(const Scenario& scenario, const Timing& timing) {
  Overrides overrides;
  if (timing.length() != scenario.run_for) overrides.emplace_back("run_for", duration_text(timing.length()));
  // A longer run must not bring faults that the user's run does not have.
  const auto times = time_ranges(scenario.faults);
  for (std::size_t i = 0; i < times.size() && timing.length() > scenario.run_for; ++i)
    if (const auto& range = times[i]; range && range->earliest.since_start() > scenario.run_for)
      overrides.emplace_back(fmt::format("faults.{}.enabled", scenario.faults[i].id), "false");
  std::vector<std::string> clients;
  for (const Group& group : scenario.groups)
    if (group.kind->has_operations && !group.kind->consumer) clients.push_back(group.name);
  if (timing.drain > Duration() && !clients.empty())
    overrides.emplace_back(new_fault_path(scenario, "load-ends"),
                           fmt::format("{{ at: {}, stop: {}, optional: true }}", duration_text(timing.loaded()),
                                       fmt::join(clients, " and ")));
  return overrides;
}

std::vector<RunFinding> with_drain(std::vector<RunFinding> loaded, std::span<const RunFinding> drain) {
  for (RunFinding& finding : loaded)
    if (finding.is_ongoing && finding.kind == Harm::backlog && !is_queue_growth(finding))
      finding.amount = std::max(finding.amount, whole_harm(finding, drain).amount);
  for (const RunFinding& finding : drain) {
    const RunFinding whole = whole_harm(finding, drain);
    if (cost_of(finding) != Cost::damaged || whole.amount <= whole_harm(finding, loaded).amount) continue;
    std::erase_if(loaded, [&](const RunFinding& one) { return one.is_same_harm(finding); });
    loaded.push_back(whole);
  }
  return loaded;
}

}  // namespace orrery::trials
