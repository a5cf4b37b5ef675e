#include "run/finding_pipeline.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>

#include "run/findings/clauses.h"
#include "run/findings/diagnosis.h"
#include "run/findings/text.h"
#include "run/findings/thresholds.h"
#include "run/idle_faults.h"
#include "scenario/pods.h"

namespace orrery {

namespace {

// Those of the ledger, the checkers, the expectations and the growing queues.
std::vector<findings::Incident> incidents_in(const RunResult& result, const SystemGraph& system) {
  std::vector<findings::Incident> incidents = findings::data_incidents(result.data, system);
  for (const auto& [group, rate] : result.load.growing)
    incidents.push_back(
        {{.kind = Harm::backlog, .subject = group, .evidence = "queue_growth", .amount = rate, .is_ongoing = true}});
  for (findings::Incident& one : incidents) one.place = system.find(one.finding.subject);
  for (const InvariantFinding& invariant : result.invariants) {
    if (invariant.breaches.empty() || invariant.is_of_ledger) continue;
    const InvariantFinding::Breach& first = invariant.breaches.front();
    incidents.push_back({{.kind = Harm::violation,
                          .source = RunFinding::Source::invariant,
                          .evidence = invariant.name,
                          .amount = static_cast<double>(invariant.breach_count),
                          .episodes = {{first.time, first.time}},
                          .record = first.record,
                          .example = first.text,
                          .is_expected = invariant.breach_is_expected},
                         system.find(group_of_instance(first.node))});
  }
  for (const ExpectationFinding& one : result.expectations)
    if (one.finding.verdict == Verdict::failed)
      incidents.push_back({{.kind = Harm::missed_expectation,
                            .source = RunFinding::Source::expectation,
                            .evidence = one.claim,
                            .amount = 1,
                            .example = one.finding.figure}});
  return incidents;
}

void note_saturation(findings::Incident& incident, const LoadFinding& load, const SystemGraph& system) {
  RunFinding& finding = incident.finding;
  if (load.utilisation < findings::kSaturation) return;
  if (finding.counts_requests() ? findings::dependencies_of(*incident.place).contains(system.find(load.busiest))
                                : finding.kind == Harm::backlog && finding.subject == load.busiest)
    finding.saturated = load.busiest;
}

// A change that was lost seems to wait forever, until its reader finishes a later one.
bool waits_only_for_losses(const RunFinding& finding, const DataReport& data) {
  if (finding.kind != Harm::backlog || !finding.is_ongoing || finding.resolution == Duration()) return false;
  const auto account = std::ranges::find(data.accounts, finding.subject, &DataAccount::group);
  return account != data.accounts.end() && account->pending == 0 && account->count("data_lost") > 0;
}

bool is_accepted_in(const RunResult& result, const RunFinding& finding) {
  return std::ranges::any_of(result.harms, [&](const RunHarm& harm) {
    return harm.status == RunHarm::Status::accepted && harm.metric == finding.evidence &&
           harm.name.subject == finding.subject;
  });
}

std::optional<findings::Incident> incident_of_idle_faults(const RunResult& result, const findings::FaultLog& log) {
  findings::Incident idle{{.kind = Harm::mechanism,
                           .source = RunFinding::Source::survival,
                           .evidence = std::string(kMetNothing),
                           .is_minor = true}};
  std::string& example = idle.finding.example;
  for (const FaultFinding& fault : idle_faults(result)) {
    for (const findings::Strike& strike : log.strikes())
      if (strike.id == fault.id) idle.attribute_to(&strike);
    example += fmt::format("{}the fault '{}' {}", example.empty() ? "" : "; ", fault.id, contacts_text(fault));
  }
  return idle.strikes.empty() ? std::nullopt : std::optional(idle);
}

}  // namespace

std::vector<RunFinding> verdict_findings(const RunResult& result) {
  std::vector<findings::Incident> incidents = incidents_in(result, SystemGraph());
  findings::rank(incidents, result.end);
  std::vector<RunFinding> all;
  for (const findings::Incident& one : incidents) all.emplace_back(one.finding).why = why_text(one.finding);
  return all;
}

FindingPipeline::FindingPipeline(const Scenario& scenario)
    : scenario_(scenario),
      signals_(system_of(scenario.groups.empty() ? ParameterValues() : scenario.groups.front().values), scenario.faults,
               scenario.run_for),
      queries_(harm_queries(signals_.system())),
      polled_(queries_.polled, polls_, scenario.placements.size()) {
  const SystemGraph& system = signals_.system();
  for (const Group& member : scenario.groups)
    if (const Group* leader = pod_leader(scenario, member.name))
      signals_.supervise(*system.find(member.name), leader != &member ? system.find(leader->name) : nullptr);
  if (std::ranges::any_of(scenario.conditions, [](const StandingCondition& one) { return one.condition.loss > 0; }))
    signals_.impair_from_start();
}

std::vector<RunFinding> FindingPipeline::finish(const RunResult& result, const ledger::LossTimes& losses,
                                                const Metrics& metrics, std::size_t first_query) {
  for (const FaultFinding& fault : result.faults)
    if (fault.met == 0) signals_.mark_idle(fault.id);
  const SystemGraph& system = signals_.system();
  const findings::RunFacts run{system,
                               signals_.faults(),
                               signals_.clues(),
                               signals_.backlogs(),
                               signals_.instances(),
                               signals_.availability(),
                               *signals_.info().names,
                               result.end,
                               findings::profile_step(scenario_.run_for)};

  std::vector<findings::Incident> incidents = incidents_in(result, system);
  for (findings::Incident& one : incidents) {
    if (one.finding.kind == Harm::missed_expectation || one.finding.kind == Harm::violation) continue;
    attribute_by_timing(one, incidents, run);
    if (one.finding.evidence == "data_lost" && one.strikes.empty())
      attribute_later_losses(one, losses.at(one.place), polls_, run);
  }
  for (const findings::Series& series : polled_.series()) add_metric_incidents(series, run, incidents);
  for (const MetricQuery& query : queries_.whole)
    add_metric_incidents(series_of(query, metrics.figure(first_query++).value_or(0)), run, incidents);
  for (findings::Incident& one : incidents) one.is_by_product |= waits_only_for_losses(one.finding, result.data);
  // A final check shares the cause of the damage or the lag that it finds.
  for (findings::Incident& one : incidents)
    if (one.finding.kind == Harm::violation) attribute_by_timing(one, incidents, run);
  std::ranges::move(availability_incidents(run), std::back_inserter(incidents));
  for (const findings::Signals::Client& client : signals_.clients()) {
    for (findings::Incident& one : incidents)
      if (one.place == client.group && is_absorbed(one.finding)) attribute_fallbacks(one, client.log, run);
    std::ranges::move(request_incidents(*client.group, client.log, run), std::back_inserter(incidents));
  }

  findings::rank(incidents, result.end);
  if (const auto idle = incident_of_idle_faults(result, run.faults)) incidents.push_back(*idle);
  if (const auto survival = survived_faults(incidents, run)) incidents.push_back(*survival);

  std::vector<RunFinding> all;
  for (findings::Incident& one : incidents) {
    add_circumstances(one, incidents, run);
    complete_diagnosis(one, run);
    note_saturation(one, result.load, system);
    one.finding.is_expected = one.finding.is_expected || is_accepted_in(result, one.finding);
    all.push_back(worded(one, scenario_, system, signals_.info()));
  }
  return all;
}

}  // namespace orrery
