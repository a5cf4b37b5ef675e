#include "run/phases.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>

#include "engine/faults/fault_strikes.h"
#include "parts/kit/node_kind.h"
#include "patterns/registry.h"
#include "run/summary_queries.h"

namespace orrery {

namespace {

constexpr std::size_t kPhasesMax = 6;

struct InForce {
  const Fault* fault;
  Instant begin, end;  // the same where it strikes and is over
  bool may_end_early = false;
};

// Of a fault that ends by itself, if the nodes that it hits are known before the run.
std::optional<Duration> time_taken(const Scenario& scenario, const Fault& fault) {
  if (fault.verb->takes == nullptr) return std::nullopt;
  std::set<std::string_view> nodes;
  for (const Selector* term : std::get<Selector>(fault.target).terms()) {
    const bool is_all = term->pick == Selector::Pick::all || term->pick == Selector::Pick::each;
    if (term->instance.empty() && (!is_all || !term->role.empty())) return std::nullopt;
    for (const Scenario::Placement& placement : scenario.placements)
      if (term->can_mean(placement.node, placement.group)) nodes.insert(placement.node);
  }
  return fault.verb->takes(nodes.size(), fault.options);
}

// A supervisor ends a rollout or restarts a process at a time that is not known before the run.
bool is_ended_by_supervisor(const Scenario& scenario, const Fault& fault, bool has_end) {
  if (fault.verb->needs_supervisor) return !has_end || fault.version == nullptr;
  const bool is_pause = fault.verb->strike == strike_pause;
  if (has_end || (!is_pause && fault.verb->strike != strike_kill && fault.verb->strike != strike_stop)) return false;
  const auto is_restarted = [&](const GroupSpec& group) {
    const GroupSpec* application = system_of(group.values).find(group.beside);
    if (is_pause) return process_has(group, "deployment.liveness_probe");
    return group.values.has("deployment") || (application != nullptr && application->values.has("deployment"));
  };
  const SystemGraph& system = system_of(scenario.groups.front().values);
  for (const Selector* term : std::get<Selector>(fault.target).terms())
    for (const Scenario::Placement& placement : scenario.placements)
      if (term->can_mean(placement.node, placement.group) && is_restarted(*system.find(placement.group))) return true;
  return false;
}

std::vector<InForce> stretches_of(const Scenario& scenario, const FaultTimes& times, bool only_lasting) {
  std::vector<InForce> stretches;
  const Instant run_end = Instant::at(scenario.run_for);
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    const Fault& fault = scenario.faults[i];
    if (!fault.is_enabled || fault.schedule.kind == FaultSchedule::Kind::every ||
        (only_lasting && !fault.verb->lasting))
      continue;
    const Instant begin = times.of(i).strike;
    if (begin >= run_end) continue;
    Instant end = fault.verb->lasting ? times.of(i).end.value_or(run_end) : begin;
    if (const auto takes = time_taken(scenario, fault); takes && *takes < end - begin) end = begin + *takes;
    stretches.push_back(
        {&fault, begin, std::min(end, run_end), is_ended_by_supervisor(scenario, fault, times.of(i).end.has_value())});
  }
  return stretches;
}

std::string name_of(const std::vector<InForce>& stretches, const Window& window, Instant run_end) {
  std::string in_force;
  const InForce* last = nullptr;  // of those that are over
  for (const InForce& one : stretches) {
    if (one.begin <= window.begin && one.end > window.begin)
      in_force += (in_force.empty() ? "" : " and ") + (one.may_end_early ? "since " + one.fault->id : one.fault->id);
    else if (one.end <= window.begin && (last == nullptr || one.end >= last->end))
      last = &one;
  }
  if (!in_force.empty()) return in_force;
  if (last == nullptr) return "before";
  return window.end >= run_end && stretches.size() == 1 ? "after" : "after " + last->fault->id;
}

std::vector<Phase> phases_between(const Scenario& scenario, const std::vector<InForce>& stretches) {
  const Instant run_end = Instant::at(scenario.run_for);
  std::set<Instant> cuts{Instant::start(), run_end};
  for (const InForce& one : stretches) cuts.insert({one.begin, one.end});
  if (cuts.size() < 3 || cuts.size() > kPhasesMax + 1) return {};
  std::vector<Phase> phases;
  for (auto cut = cuts.begin(); *cut != run_end; ++cut) {
    const Instant end = *std::next(cut);
    // What happens at the end of the run is of its last phase.
    const Window window{*cut, end == run_end ? Instant::max() : end};
    phases.push_back({name_of(stretches, {*cut, end}, run_end), window});
  }
  return phases;
}

// The warm-up is one phase, whatever faults it contains.
std::vector<Phase> with_warm_up(const Scenario& scenario, std::vector<Phase> phases) {
  if (scenario.warm_up == Duration()) return phases;
  const Instant warm = Instant::at(scenario.warm_up);
  std::erase_if(phases, [&](const Phase& phase) { return phase.window.end <= warm; });
  if (phases.empty()) phases.push_back({"after the warm-up", {}});
  phases.front().window.begin = warm;
  phases.insert(phases.begin(), Phase{"the warm-up", {Instant::start(), warm}});
  return phases;
}

}  // namespace

std::vector<Phase> phases_of(const Scenario& scenario, const FaultTimes& times) {
  return with_warm_up(scenario, phases_between(scenario, stretches_of(scenario, times, false)));
}

std::vector<Phase> main_phases_of(const Scenario& scenario, const FaultTimes& times) {
  std::vector<Phase> phases = phases_between(scenario, stretches_of(scenario, times, true));
  phases = phases.empty() ? phases_of(scenario, times) : with_warm_up(scenario, std::move(phases));
  if (phases.empty()) phases.push_back({std::string(kWholeRun), {}});
  return phases;
}

PhaseQueries::PhaseQueries(const Scenario& scenario, std::vector<Phase> phases) : phases_(std::move(phases)) {
  for (const Phase& phase : phases_)
    for (const Group& group : scenario.groups)
      for (MetricQuery& query : told_queries(group, nodes_of(scenario, group), phase.window, &Metric::by_phase)) {
        if (&phase == &phases_.front()) of_.push_back(group.name);
        queries_.push_back(std::move(query));
      }
}

std::vector<PhaseFinding> PhaseQueries::findings(const Metrics& metrics, std::size_t first_query, Instant end) const {
  std::vector<PhaseFinding> findings;
  if (of_.empty()) return findings;
  for (std::size_t i = 0; i < phases_.size(); ++i) {
    const Phase& phase = phases_[i];
    if (phase.window.begin >= end) break;
    PhaseFinding found{phase.name, phase.window.begin, std::min(phase.window.end, end), {}};
    for (std::size_t k = 0; k < of_.size(); ++k) {
      const std::size_t query = i * of_.size() + k;
      found.metrics.push_back({std::string(queries_[query].metric->name), queries_[query].statistic, of_[k],
                               metrics.figure(first_query + query)});
    }
    findings.push_back(std::move(found));
  }
  return findings;
}

}  // namespace orrery
