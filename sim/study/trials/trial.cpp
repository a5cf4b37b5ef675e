#include "study/trials/trial.h"

#include <algorithm>
#include <iterator>
#include <vector>

#include <fmt/ranges.h>

#include "base/core/check.h"
#include "engine/faults/fault_times.h"
#include "parts/kit/captions.h"
#include "run/findings/thresholds.h"
#include "study/fuzz/recovery.h"

namespace orrery::trials {

namespace {

// Each step has so many times the aftermath of the previous one. Every system gets so many times the fault's length.
constexpr std::int64_t kGrowth = 4;
// A queue that still grows after so many times that length has nothing to do with the fault any more.
constexpr std::int64_t kCollapse = 2;
// A system gets more time only in a run with at most so many Records.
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
    (finding.kind == Harm::unavailable ? outlook.has_group_down : outlook.has_harm) |= can_end(finding);
    if (finding.kind == Harm::backlog)
      (is_queue_growth(finding) ? outlook.has_growing_queue : outlook.has_unfinished_work) = true;
  }
  return outlook;
}

bool has_uncounted_requests(const RunResult& result, const RunOutcome& outcome) {
  double open = -outcome.unanswered;
  for (const MetricFinding& metric : result.metrics) {
    if (metric.name == "offered_load")
      open += metric.figure.value_or(0) * (result.end.since_start() - result.warm_up).seconds();
    if (metric.name == "operations") open -= metric.figure.value_or(0);
  }
  return open > std::max<double>(findings::kFewCases, kNoticeableShare * outcome.requests);
}

std::optional<Duration> recovery_of(std::span<const RunFinding> findings, const Timing& timing) {
  Instant last = timing.end();
  for (const RunFinding& finding : findings) {
    // A share of fallbacks or a background of errors has no end to wait for.
    if (!is_in_outcome(finding) || (!can_end(finding) && cost_of(finding) != Cost::damaged)) continue;
    if (finding.is_ongoing || finding.episodes.empty()) return std::nullopt;
    for (const Episode& episode : finding.episodes) last = std::max(last, episode.last);
  }
  return last - timing.end();
}

// One further step restores the whole aftermath.
Timing until_recovery(Timing timing, Duration recovery) {
  const Duration needed = std::max(recovery * kGrowth, timing.aftermath / kGrowth);
  timing.aftermath = std::min(timing.aftermath, needed);
  return timing;
}

Instant end_of_patience(const Timing& timing) {
  return timing.end() + std::max(timing.fault * kCollapse, timing.aftermath / kGrowth);
}

std::optional<Timing> prolonged(const Scenario& scenario, const Timing& timing, const Outlook& outlook,
                                std::uint64_t records) {
  ORRERY_CHECK(timing.drain == Duration(), "a step under load");
  const Duration least = outlook.has_open_requests ? timing.loaded() : timing.fault * kCollapse;
  const Timing next{timing.calm, timing.fault, std::max(timing.aftermath * kGrowth, least)};
  if (!outlook.has_open_requests) {
    if (!outlook.is_unrecovered(timing) || next == timing) return std::nullopt;
    if (timing.aftermath < timing.fault * (outlook.has_growing_queue ? kCollapse : kGrowth)) return next;
    if (outlook.has_growing_queue) return std::nullopt;
  }
  // What is left may end with a timer.
  const double growth = next.length().seconds() / timing.length().seconds();
  if (timing.aftermath >= fuzz::recovery_limit(scenario) || static_cast<double>(records) * growth > kRecordsMax)
    return std::nullopt;
  return next;
}

std::optional<Timing> drained(const Scenario& scenario, const Timing& timing, const Outlook& outlook) {
  ORRERY_CHECK(timing.drain == Duration(), "a step under load");
  if (!outlook.has_unfinished_work && !outlook.has_open_requests) return std::nullopt;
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
    const bool counts = cost_of(finding) == Cost::damaged || cost_of(finding) == Cost::failed;
    if (!counts || whole_harm(finding, drain).amount <= whole_harm(finding, loaded).amount) continue;
    const auto is_same = [&](const RunFinding& one) { return one.is_same_harm(finding); };
    std::erase_if(loaded, is_same);
    std::ranges::copy_if(drain, std::back_inserter(loaded), is_same);
  }
  return loaded;
}

}  // namespace orrery::trials
