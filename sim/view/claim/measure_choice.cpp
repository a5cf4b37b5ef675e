#include "view/claim/measure_choice.h"

#include <algorithm>
#include <utility>

#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "run/expectation_text.h"
#include "run/metrics.h"
#include "run/outcome.h"
#include "scenario/expectations/read_sentence.h"

namespace orrery::scene {

namespace {

// The builder edits the scenario's own bound on the timeline, and writes a new one without a needless group.
Expectation as_in_scenario(const Scenario& scenario, Expectation figure) {
  for (const Expectation& one : scenario.expectations)
    if (is_same_metric(one, figure) && is_same_scope(scenario, one, figure)) return one;
  if (is_same_scope(scenario, figure, figure_named(figure.subject))) figure.of.reset();
  return figure;
}

std::optional<Expectation> figure_of_own_harm(const Scenario& scenario, const RunResult& result) {
  for (const Expectation& one : scenario.expectations)
    if (one.kind == ExpectationKind::metric && has_time_series(*find_metric(one.subject)) && is_missed(one, result))
      return one;
  // A stray case of damage is a step, not a curve. The header shows it beside the curve of another harm.
  constexpr double kStray = 3;
  std::vector<RunFinding> findings = result.findings;
  std::ranges::stable_sort(findings, {}, [](const RunFinding& one) {
    return std::pair(one.is_minor, one.kind == Harm::repeated_data && one.amount <= kStray);
  });
  for (const RunFinding& finding : findings) {
    // A success rate would hide that many answers are substitutes.
    const bool is_degraded = is_absorbed(finding) && !finding.series.empty() &&
                             find_metric(finding.series)->unit == MetricUnit::percent &&
                             finding.amount >= kNoticeableShare;
    if ((is_notable(finding) || is_degraded) && !finding.series.empty())
      return as_in_scenario(scenario, figure_of_group(finding.series, finding.subject));
  }
  // Damage that only the ledger counts has no curve, so it comes last.
  for (const RunFinding& finding : findings)
    if (is_notable(finding) && finding.source == RunFinding::Source::ledger)
      return figure_of_group(finding.evidence, finding.subject);
  return std::nullopt;
}

// Nothing if the change has removed the measured nodes.
std::optional<Expectation> figure_of_precedent(const Scenario& scenario, const Precedent& precedent) {
  if (find_metric(precedent.metric) == nullptr) return std::nullopt;
  Expectation figure = figure_named(precedent.metric, precedent.statistic);
  if (!precedent.group.empty()) {
    if (std::ranges::count(scenario.groups, precedent.group, &Group::name) == 0) return std::nullopt;
    figure.of.emplace().group = precedent.group;
  }
  if (measured_nodes(scenario, figure).empty()) return std::nullopt;
  return has_time_series(*find_metric(figure.subject)) ? as_in_scenario(scenario, figure) : figure;
}

}  // namespace

Expectation figure_named(std::string_view metric, std::string_view statistic) {
  Expectation figure;
  figure.kind = ExpectationKind::metric;
  figure.subject = metric;
  figure.statistic = statistic;
  return figure;
}

Expectation figure_of_group(std::string_view metric, const std::string& group) {
  // Only the maximum of a lag shows a message that still waits.
  const Metric& declared = *find_metric(metric);
  const std::string_view statistic = declared.harm == Harm::backlog ? "max" : "p99";
  Expectation figure = figure_named(metric, declared.form == MetricForm::histogram ? statistic : "");
  figure.of.emplace().group = group;
  return figure;
}

std::vector<NodeId> measured_nodes(const Scenario& scenario, const Expectation& figure) {
  MetricQuery query = view::queryOf(scenario, figure);
  const MetricFamily& family = family_of(*query.metric);
  std::erase_if(query.nodes, [&](NodeId node) {
    return !family.concerns(
        *std::ranges::find(scenario.groups, scenario.placements[index(node)].group, &Group::name)->kind);
  });
  return query.nodes;
}

bool is_same_metric(const Expectation& one, const Expectation& other) {
  return one.kind == other.kind && one.subject == other.subject && one.statistic == other.statistic;
}

bool is_same_scope(const Scenario& scenario, const Expectation& one, const Expectation& other) {
  return measured_nodes(scenario, one) == measured_nodes(scenario, other) &&
         view::queryOf(scenario, one).operation == view::queryOf(scenario, other).operation;
}

bool is_missed(const Expectation& expectation, const RunResult& result) {
  return std::ranges::any_of(result.expectations, [&](const ExpectationFinding& one) {
    return one.line == expectation.line && one.claim == claim_text(expectation) &&
           one.finding.verdict == Verdict::failed;
  });
}

bool measures_harm(const Expectation& figure, const RunFinding& finding) {
  if (!is_in_outcome(finding) || (figure.of && figure.of->group != finding.subject)) return false;
  if (figure.subject == finding.series || figure.subject == finding.evidence) return true;
  if (finding.counts_requests()) return figure.subject == "success_rate";
  // A group can have two clocks for one harm, such as its time without any leader and without a working one.
  const Metric *own = find_metric(figure.subject), *theirs = find_metric(finding.series);
  return theirs != nullptr && own->unit == MetricUnit::duration && theirs->unit == own->unit &&
         caption_of(*own).aggregation == caption_of(*theirs).aggregation && figure.subject != "latency";
}

// It takes the first of these that exists:
// - The measure of the run before the user's change, if it shows a harm in either run.
// - The metric of a bound that was missed.
// - The most severe finding that has a series.
// - The share of fallbacks, if it is noticeable.
// - Damage that only the ledger counts.
// - The measure of the latest earlier run that had one of these, so that a repaired system keeps its chart.
std::optional<Expectation> figure_of_harm(const Scenario& scenario, const RunResult& result,
                                          const Precedent& precedent) {
  const std::optional<Expectation> kept = figure_of_precedent(scenario, precedent),
                                   own = figure_of_own_harm(scenario, result);
  if (!kept || !own) return kept ? kept : own;
  const auto is_measured = [&](const RunFinding& one) { return measures_harm(*kept, one); };
  return precedent.shows_harm || std::ranges::any_of(result.findings, is_measured) ? kept : own;
}

}  // namespace orrery::scene
