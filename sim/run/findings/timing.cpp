// Attributes the incidents that have no requests as evidence.
#include <algorithm>

#include "run/findings/baseline.h"
#include "run/findings/incident.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

// The fault at the foot of the rise to the peak, unless the trend before that fault explains most of the peak.
const Strike* cause_of_backlog(const Incident& incident, std::span<const Backlog> steps, const RunFacts& run) {
  const auto peak =
      incident.finding.is_ongoing ? steps.end() - 1 : std::ranges::max_element(steps, {}, &Backlog::length);
  const auto passing = [&](double share) {
    auto step = peak;
    while (step != steps.begin() && static_cast<double>(step[-1].length) > share * static_cast<double>(peak->length))
      --step;
    return step->time;
  };
  const Strike* strike = run.attribution.suspect({.place = incident.place,
                                                  .time = passing(kPendingShare),
                                                  .latest = passing(0.5),
                                                  .may_be_late = true,
                                                  .is_backlog = true});
  if (strike == nullptr) return nullptr;
  const auto calm = std::ranges::upper_bound(steps, strike->begin, {}, &Backlog::time) - steps.begin();
  if (calm < kFewCases) return strike;
  const Backlog &early = steps.begin()[calm / 2], &late = steps.begin()[calm - 1];
  const double growth = static_cast<double>(late.length - early.length) / (late.time - early.time).seconds();
  const double trend = static_cast<double>(late.length) + growth * (peak->time - late.time).seconds();
  return late.length >= kFewCases && 2 * trend > static_cast<double>(peak->length) ? nullptr : strike;
}

// A check at the end of the run does not date the damage that it finds.
bool is_found_at_end(const RunFinding& finding, Instant end) {
  return finding.source == RunFinding::Source::invariant &&
         end - finding.episodes.front().begin <= end.since_start() / kPolls;
}

// Lasting damage in the same part of the system, whose cause a final check shares; nullptr if there is none.
const Incident* witness_of(const Incident& violation, std::span<const Incident> all, const SystemGraph& system) {
  const auto witness = std::ranges::find_if(all, [&](const Incident& one) {
    const bool is_lag = one.finding.kind == Harm::backlog && !one.finding.episodes.empty();
    return (one.finding.source == RunFinding::Source::ledger || is_lag) &&
           (one.finding.kind == Harm::lost_data || one.finding.is_ongoing) &&
           (violation.place == nullptr || component_of(*violation.place, system).contains(one.place));
  });
  return witness != all.end() ? &*witness : nullptr;
}

void attribute_undated(Incident& incident, std::span<const Incident> all, const RunFacts& run) {
  std::vector<const Strike*> causes;
  if (incident.finding.kind != Harm::violation)
    causes = run.attribution.suspects(incident.place);
  else if (const Incident* witness = witness_of(incident, all, run.system))
    causes = witness->strikes;
  for (const Strike* strike : causes) incident.attribute_to(strike);
}

}  // namespace

void attribute_by_timing(Incident& incident, std::span<const Incident> attributed, const RunFacts& run) {
  const RunFinding& finding = incident.finding;
  if (!finding.episodes.empty() && !is_found_at_end(finding, run.end)) {
    const Instant seen = finding.episodes.front().begin;
    return incident.attribute_to(run.attribution.suspect(
        {.place = incident.place, .time = seen - finding.resolution, .latest = seen, .may_be_late = true}));
  }
  if (!incident.written) {
    if (const auto steps = run.backlogs.of(incident.place); finding.kind == Harm::backlog && !steps.empty())
      return incident.attribute_to(cause_of_backlog(incident, steps, run));
    return attribute_undated(incident, attributed, run);
  }
  // Damage from the first writes on is that of the design. Only an admin command destroys such old writes.
  const Instant written = *incident.written;
  const Strike* strike = run.attribution.suspect({.place = incident.place, .time = written, .latest = run.end});
  if (strike != nullptr && (is_admin_command(*strike->verb) || strike->begin - written < written.since_start()))
    incident.attribute_to(strike);
}

void attribute_later_losses(Incident& loss, const std::map<Instant, std::int64_t>& writes, Polls polls,
                            const RunFacts& run) {
  if (loss.finding.amount < kFewCases) return;
  std::vector<Dose> doses;
  auto write = writes.begin();
  for (Instant time = Instant::start(); time < run.end; time = doses.back().time) {
    const Duration step = std::min(polls.step_after(time), run.end - time);
    Dose& dose = doses.emplace_back(Dose{time + step, step});
    for (; write != writes.end() && write->first <= dose.time; ++write)
      dose.amount += static_cast<double>(write->second);
  }
  // A write can be lost anywhere on its way from the client.
  const GroupSet component = component_of(*loss.place, run.system);
  std::vector<const Strike*> suspects;
  for (const Strike& strike : run.faults.strikes())
    if (strike.hits_any(component)) suspects.push_back(&strike);
  loss.attribute_to(aggravating_strike(doses, suspects));
}

}  // namespace orrery::findings
