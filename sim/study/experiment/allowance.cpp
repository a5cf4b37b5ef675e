#include "study/experiment/allowance.h"

#include <algorithm>
#include <iterator>
#include <span>

#include <fmt/format.h>

#include "run/bounds.h"
#include "run/expectations.h"
#include "study/experiment/planning/measures.h"

namespace orrery::experiment {

namespace {

std::vector<Condition> allowing_conditions(const Experiment& experiment) {
  std::vector<Condition> conditions;
  std::ranges::copy_if(experiment.target, std::back_inserter(conditions), [&](const Condition& one) {
    const Measure& measure = experiment.measures[one.measure];
    const Metric* metric = metric_of(measure);
    return one.at_least && !measure.is_quotient && metric != nullptr && bounds_failed_requests(*metric);
  });
  return conditions;
}

std::vector<MetricQuery> condition_queries(const Experiment& experiment, std::span<const Condition> conditions,
                                           const Scenario& scenario, const FaultTimes& times) {
  std::vector<MetricQuery> queries;
  for (const Condition& condition : conditions) {
    const auto quotients =
        std::ranges::count_if(std::span(experiment.measures).first(condition.measure), &Measure::is_quotient);
    const Expectation& figure = scenario.result.figures.at(condition.measure + static_cast<std::size_t>(quotients));
    const Window window = window_of(figure, [&](const InstantExpression& instant) { return times.resolve(instant); });
    queries.push_back(query_of(scenario, figure, window));
    queries.back().is_bounded = true;
  }
  return queries;
}

std::vector<MetricQuery> joined_queries(std::vector<MetricQuery> first, const std::vector<MetricQuery>& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

}  // namespace

std::string allowance_text(const Experiment& experiment) {
  std::string text;
  for (const Condition& one : allowing_conditions(experiment))
    text += fmt::format("{}{} >= {}", text.empty() ? "" : "; ", experiment.measures[one.measure].text,
                        one.at_least.value_or(0));
  return text;
}

Allowance::Allowance(const Experiment& experiment, const Scenario& scenario, const FaultTimes& times)
    : conditions_(allowing_conditions(experiment)),
      bounds_(condition_queries(experiment, conditions_, scenario, times)),
      watch_(system_of(scenario.groups.front().values), bounds_, Instant::max()),
      metrics_(scenario.placements.size(), joined_queries(bounds_, watch_.queries())) {}

void Allowance::apply(RunResult& result) const {
  std::vector<MetricBound> bounds;
  for (std::size_t i = 0; i < bounds_.size(); ++i) {
    const std::optional<double> figure = metrics_.figure(i);
    const FigureRange range = metrics_.range(i).value_or(exactly(figure.value_or(0)));
    bounds.push_back(
        {&bounds_[i], figure, judge_bounds(range, exactly(conditions_[i].at_least.value_or(0)), {}) == Verdict::held});
  }
  for (const RunHarm& allowed : watch_.harms({metrics_, bounds_.size(), bounds}, {}, result.end.since_start()))
    for (RunHarm& harm : result.harms)
      if (allowed.status == RunHarm::Status::accepted && harm.name == allowed.name &&
          harm.status == RunHarm::Status::unaccepted) {
        harm.status = RunHarm::Status::accepted;
        result.accepted.push_back(harm.name);
      }
}

}  // namespace orrery::experiment
