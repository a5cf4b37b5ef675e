#include "view/comparison/figures_compared.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "base/core/check.h"
#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "run/expectation_text.h"
#include "run/fault_names.h"
#include "run/goals.h"
#include "run/outcome.h"
#include "run/run_file/diff.h"
#include "scenario/expectations/read_sentence.h"
#include "view/event_prose.h"

namespace orrery::view {

namespace {

constexpr std::size_t kLeadingMin = 3, kLeadingMax = 5;
// Relative. Percentiles are only accurate to 1%, and any change shifts other figures a little.
constexpr double kSlightChange = 0.05;

// From -1 to 1, as a share of the larger value.
double relativeChange(double before, double after) {
  if (before == after) return 0;
  if (std::isinf(before) || std::isinf(after)) return after > before ? 1 : -1;
  return (after - before) / std::max(std::abs(before), std::abs(after));
}

// "Failed requests fell from 716 to 0."
std::string changeSentence(const FigureChange& figure, bool hasRisen) {
  const bool wouldRepeat = figure.label.find(" fell ") != std::string::npos;
  return fmt::format("{} {} from {} to {}.", figure.label,
                     wouldRepeat ? "went"
                     : hasRisen  ? "rose"
                                 : "fell",
                     figure.before, figure.after);
}

FigureChange costChange(Cost cost, const RunOutcome& before, const RunOutcome& after) {
  // Counts of requests mislead if the runs differ in load or length.
  const bool isShare = counts_requests(cost);
  const bool countsAgree = (after[cost] - before[cost]) * (after.level(cost) - before.level(cost)) > 0 &&
                           std::abs(relativeChange(before.requests, after.requests)) < kSlightChange;
  const Trend trend = trend_of(cost, before, after);
  // A longer run dilutes the same harm, so a share that contradicts the trend is not shown.
  const bool shareAgrees = trend == Trend::neutral
                               ? before.length == after.length || before[cost] != after[cost]
                               : (after.level(cost) > before.level(cost)) == (trend == Trend::worse);
  const bool showsShare = isShare && before[cost] > 0 && after[cost] > 0 && before.requests != after.requests &&
                          !countsAgree && shareAgrees;
  const auto text = [&](const RunOutcome& outcome) {
    const std::string count = cost_figure(outcome, cost);
    return showsShare ? fmt::format("{} ({})", short_figure(MetricUnit::percent, outcome.level(cost)), count) : count;
  };
  return {{}, std::string(cost_label(cost)), text(before), text(after), trend};
}

// Why a metric matters, from the least important reason to the most.
enum class Relevance : std::uint8_t { slight, changed, judged, felt, told, showsHarm };

struct RankedMetric {
  run_file::MetricDifference values;
  FigureChange figure;
  double change = 0;
  Relevance relevance = Relevance::slight;
};

double metricChange(const Metric& metric, double before, double after) {
  const double change = relativeChange(before, after);
  if (metric.unit != MetricUnit::percent || caption_of(metric).better != Better::higher) return change;
  // From 99.9% to 98% is twenty times as many failures.
  const double ofFailures = -relativeChange(1 - before, 1 - after);
  return std::abs(ofFailures) > std::abs(change) ? ofFailures : change;
}

double shareLeftOut(const RunResult& result, const run_file::MetricDifference& values) {
  for (const MetricFinding& one : result.metrics)
    if (one.name == values.name && one.statistic == values.statistic && one.of == values.of) return one.left_out;
  return 0;
}

// A total grows with the length of the run, and the share of one incident shrinks with it. Lengths are in seconds.
bool followsLength(const Metric& metric, const RankedMetric& ranked, double lengthBefore, double lengthAfter) {
  if (lengthBefore == lengthAfter) return false;
  const Caption caption = caption_of(metric);
  const double before = ranked.values.a.value_or(0), after = ranked.values.b.value_or(0);
  double adjusted = ranked.change;
  if (metric.unit == MetricUnit::percent) {
    const double best = caption.better == Better::higher ? 1 : 0;
    adjusted = relativeChange((before - best) * lengthBefore, (after - best) * lengthAfter);
  } else if (caption.aggregation == Aggregation::total) {
    adjusted = relativeChange(before * lengthAfter, after * lengthBefore);
  }
  return adjusted * ranked.change <= 0 || std::abs(adjusted) < kSlightChange;
}

Trend metricTrend(const Metric& metric, const RankedMetric& ranked, const RunResult& before, const RunResult& after) {
  const Caption caption = caption_of(metric);
  if (caption.better == Better::neither || std::abs(ranked.change) < kSlightChange) return Trend::neutral;
  if (followsLength(metric, ranked, before.end.seconds(), after.end.seconds())) return Trend::neutral;
  const bool isBetter = (ranked.change > 0) == (caption.better == Better::higher);
  // A latency looks good if the slow requests have failed.
  const double moreLeftOut = shareLeftOut(after, ranked.values) - shareLeftOut(before, ranked.values);
  if ((isBetter ? moreLeftOut : -moreLeftOut) >= kNoticeableShare) return Trend::neutral;
  return isBetter ? Trend::better : Trend::worse;
}

Relevance relevanceIn(const FinishedRun& run, const Metric& metric, const RankedMetric& ranked) {
  const run_file::MetricDifference& values = ranked.values;
  const auto isTold = [&](const Expectation& figure) {
    return figure.subject == values.name && figure.statistic == values.statistic &&
           (!figure.of || figure.of->text() == values.of);
  };
  const auto showsHarm = [&](const RunFinding& finding) {
    return !finding.is_minor && finding.series == values.name && finding.subject == values.of;
  };
  const bool isJudged = ranked.figure.trend != Trend::neutral;
  if (std::abs(ranked.change) < kSlightChange) return Relevance::slight;
  if (isJudged && values.statistic != "p50" && std::ranges::any_of(run.result.findings, showsHarm))
    return Relevance::showsHarm;
  if (!isJudged && caption_of(metric).better != Better::neither) return Relevance::slight;
  if (const auto& claim = run.scenario.show.claim;
      (claim && isTold(*claim)) || std::ranges::any_of(run.scenario.result.figures, isTold))
    return Relevance::told;
  if (!isJudged || values.of.empty()) return Relevance::changed;
  return metric.harm != Harm::none || values.name == "latency" || values.name == "success_rate" ? Relevance::felt
                                                                                                : Relevance::judged;
}

FigureChange metricFigure(const Metric& metric, const run_file::MetricDifference& values) {
  const std::string statistic = values.statistic.empty() ? "" : values.statistic + " ";
  const std::string of = values.of.empty() ? "" : " of " + values.of;
  std::string label = (values.statistic == "p50" ? "median " : statistic) + spacedName(values.name) + of;
  // The names of many counts are no nouns, such as `handled`.
  constexpr std::size_t kLabelMax = 46;
  if (std::string caption = caption_text(metric, values.statistic, values.of, false);
      metric.unit == MetricUnit::count && caption.size() <= kLabelMax)
    label = std::move(caption);
  if (!label.starts_with("p9")) label[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(label[0])));
  const auto text = [&](std::optional<double> value) {
    const bool isShortened = value && std::isfinite(*value) && metric.unit != MetricUnit::percent;
    return isShortened ? short_figure(metric.unit, value.value_or(0)) : figure_text(metric.unit, value);
  };
  return {statistic + values.name + of, label, text(values.a), text(values.b)};
}

// The summary may lack the figures of the scenario's `result`. Those of the whole run are added to it.
RunResult withToldMetrics(const FinishedRun& run) {
  RunResult result = run.result;
  for (const MetricFinding& told : run.result.told) {
    const auto isSame = [&](const MetricFinding& one) {
      return one.name == told.name && one.statistic == told.statistic && (told.of.empty() || one.of == told.of);
    };
    const auto isOfPeriod = [&](const Expectation& one) {
      return one.subject == told.name && (one.during || one.after);
    };
    if (told.figure && std::ranges::none_of(result.metrics, isSame) &&
        std::ranges::none_of(run.scenario.result.figures, isOfPeriod))
      result.metrics.push_back(told);
  }
  return result;
}

// The most relevant first.
std::vector<RankedMetric> rankedMetrics(const FinishedRun& before, const FinishedRun& after) {
  std::vector<RankedMetric> all;
  for (const run_file::MetricDifference& values :
       run_file::differences(withToldMetrics(before), withToldMetrics(after))) {
    const Metric* metric = find_metric(values.name);
    if (metric == nullptr) continue;
    RankedMetric ranked{values, metricFigure(*metric, values)};
    if (ranked.figure.before == ranked.figure.after) continue;
    if (values.a && values.b) ranked.change = metricChange(*metric, *values.a, *values.b);
    ranked.figure.trend = metricTrend(*metric, ranked, before.result, after.result);
    ranked.relevance = std::max(relevanceIn(before, *metric, ranked), relevanceIn(after, *metric, ranked));
    all.push_back(std::move(ranked));
  }
  std::ranges::stable_sort(all, std::greater(),
                           [](const RankedMetric& one) { return std::pair(one.relevance, std::abs(one.change)); });
  return all;
}

struct CheckState {
  std::string name, label;
  std::string_view text;
  bool hasFailed = false;
};

std::vector<CheckState> checkStates(const FinishedRun& run) {
  std::vector<CheckState> checks;
  checks.reserve(run.result.invariants.size() + run.result.expectations.size());
  for (const InvariantFinding& one : run.result.invariants)
    checks.push_back(
        {one.name, fmt::format("Invariant “{}”", spacedName(one.name)), one.state_text(), one.breach_count > 0});
  const FaultNames faults({&run.scenario, 1});
  for (const ExpectationFinding& one : run.result.expectations) {
    const auto expectation = std::ranges::find_if(run.scenario.expectations, [&](const Expectation& written) {
      return written.line == one.line && claim_text(written) == one.claim;
    });
    // A repair is meant to miss the expectations that demonstrate a failure.
    if (expectation == run.scenario.expectations.end() || expectation->kind == ExpectationKind::invariants ||
        !is_goal(*expectation))
      continue;
    const bool hasFailed = one.finding.verdict == Verdict::failed;
    std::string label = fmt::format("Goal: {}", faults.claim(one.claim));
    std::ranges::replace(label, '_', ' ');
    checks.push_back({faults.claim(one.claim), label,
                      hasFailed                              ? "missed"
                      : one.finding.verdict == Verdict::held ? "met"
                                                             : "undecided",
                      hasFailed});
  }
  return checks;
}

// The invariants and goals that failed in either run, new failures first. They are paired by name, because an edit
// moves their lines.
std::vector<FigureChange> failedChecks(const FinishedRun& before, const FinishedRun& after) {
  std::vector<FigureChange> failed;
  std::vector<CheckState> earlier = checkStates(before);
  for (const CheckState& check : checkStates(after)) {
    const auto other = std::ranges::find(earlier, check.name, &CheckState::name);
    const bool isPaired = other != earlier.end();
    if (check.hasFailed || (isPaired && other->hasFailed))
      failed.push_back({check.name, check.label, std::string(isPaired ? other->text : "-"), std::string(check.text),
                        !isPaired || other->hasFailed == check.hasFailed ? Trend::neutral
                        : check.hasFailed                                ? Trend::worse
                                                                         : Trend::better});
    if (isPaired) earlier.erase(other);
  }
  for (const CheckState& check : earlier)
    if (check.hasFailed) failed.push_back({check.name, check.label, std::string(check.text), "-"});
  std::ranges::stable_sort(failed, std::greater(), &FigureChange::trend);
  return failed;
}

std::vector<FigureChange> leadingFigures(const RunOutcome& before, const RunOutcome& after,
                                         const std::vector<FigureChange>& checks,
                                         const std::vector<RankedMetric>& metrics) {
  std::vector<FigureChange> leading;
  std::set<std::string> shown;
  const auto add = [&](const FigureChange& figure, std::string_view subject, std::size_t limit) {
    if (leading.size() < limit && shown.emplace(subject).second) leading.push_back(figure);
  };
  for (const CostChange& change : compare(before, after))
    add(costChange(change.cost, before, after), cost_label(change.cost), kLeadingMax);
  if (before.capacity != after.capacity)
    add({{}, "Workers", workers_figure(before.capacity), workers_figure(after.capacity)}, "Workers", kLeadingMin);
  if (!checks.empty() && checks.front().trend != Trend::neutral) add(checks.front(), "check", kLeadingMax);
  for (const RankedMetric& metric : metrics)
    if (metric.relevance >= Relevance::judged)
      add(metric.figure, metric.values.name, metric.relevance >= Relevance::felt ? kLeadingMax : kLeadingMin);
  for (const Cost cost : {Cost::failed, Cost::late, Cost::damaged})
    add(costChange(cost, before, after), cost_label(cost), before[cost] > 0 ? kLeadingMax : kLeadingMin);
  ORRERY_CHECK(leading.size() >= kLeadingMin, "the costs supply enough figures");
  return leading;
}

// A chart that contradicts the conclusion would confuse.
std::optional<Expectation> chartedFigure(const std::vector<RankedMetric>& metrics, Trend trend,
                                         const Scenario& scenario) {
  for (const RankedMetric& metric : metrics) {
    if (metric.relevance < Relevance::felt || !has_time_series(*find_metric(metric.values.name))) continue;
    if (trend != Trend::neutral && metric.figure.trend != trend) continue;
    if (!metric.values.of.empty() && std::ranges::count(scenario.groups, metric.values.of, &Group::name) == 0) continue;
    Expectation figure;
    figure.kind = ExpectationKind::metric;
    figure.subject = metric.values.name;
    figure.statistic = metric.values.statistic;
    if (!metric.values.of.empty()) figure.of.emplace().group = metric.values.of;
    return figure;
  }
  return std::nullopt;
}

// Only harm makes a run better or worse. Other changes, and the price in workers, are stated without a judgement.
void setConclusion(FiguresCompared& found, const RunOutcome& before, const RunOutcome& after,
                   const std::vector<RankedMetric>& metrics) {
  if (const std::vector<CostChange> changes = compare(before, after); !changes.empty()) {
    found.trend = changes.front().trend;
    for (const CostChange& change : changes) {
      FigureChange figure = costChange(change.cost, before, after);
      const bool isWorse = change.trend == Trend::worse, isFirst = found.conclusion.empty();
      if (isFirst) figure.label[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(figure.label[0])));
      found.conclusion += !isFirst ? " " : isWorse ? "Worse: " : "Better: ";
      // Only a part of such a cost has changed, such as one kind of damage.
      const double rise = after[change.cost] - before[change.cost];
      const bool isOfPart = !counts_requests(change.cost) && (isWorse ? rise <= 0 : rise >= 0);
      found.conclusion += isOfPart ? fmt::format("{} changed in part, with {} before and {} after.", figure.label,
                                                 figure.before, figure.after)
                                   : changeSentence(figure, isWorse);
    }
  } else if (!metrics.empty() && metrics.front().relevance >= Relevance::felt) {
    found.conclusion = changeSentence(metrics.front().figure, metrics.front().change > 0);
  } else if (before.capacity != after.capacity) {
    found.conclusion =
        fmt::format("The outcome is the same with {} workers.", after.capacity > before.capacity ? "more" : "fewer");
  } else {
    found.conclusion = before.amounts != after.amounts ? "The outcome is about the same." : "The outcome is the same.";
  }
}

}  // namespace

std::string_view trendWord(Trend trend) {
  return trend == Trend::better ? "better" : trend == Trend::worse ? "worse" : "";
}

FiguresCompared compareFigures(const FinishedRun& before, const FinishedRun& after) {
  const RunOutcome earlier = run_outcome(before.scenario, before.result),
                   later = run_outcome(after.scenario, after.result);
  const std::vector<RankedMetric> metrics = rankedMetrics(before, after);
  FiguresCompared found;
  setConclusion(found, earlier, later, metrics);
  found.all = failedChecks(before, after);
  found.leading = leadingFigures(earlier, later, found.all, metrics);
  for (const RankedMetric& metric : metrics) found.all.push_back(metric.figure);
  found.charted = chartedFigure(metrics, found.trend, before.scenario);
  return found;
}

}  // namespace orrery::view
