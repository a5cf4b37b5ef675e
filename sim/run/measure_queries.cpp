#include "run/measure_queries.h"

#include "base/core/check.h"
#include "run/expectations.h"

namespace orrery {

std::optional<double> quotient(std::optional<double> dividend, std::optional<double> divisor) {
  return dividend && divisor && *divisor != 0 ? std::optional(*dividend / *divisor) : std::nullopt;
}

MeasureQueries::MeasureQueries(const Scenario& scenario, const FaultTimes& times) : measures_(scenario.measures) {
  const auto instant_of = [&](const InstantExpression& expression) { return times.resolve(expression); };
  for (const RunMeasure& measure : measures_) {
    ORRERY_CHECK(measure.figures.size() == 1 || measure.figures.size() == 2, "a figure or a quotient");
    for (const Expectation& figure : measure.figures)
      queries_.push_back(query_of(scenario, figure, window_of(figure, instant_of)));
    for (const auto& [begin, end] : measure.windows)
      for (const Expectation& figure : measure.figures)
        queries_.push_back(query_of(scenario, figure, {Instant::at(begin), Instant::at(end)}));
  }
}

std::vector<MeasureFinding> MeasureQueries::findings(const RunResult& result, const Metrics& metrics,
                                                     std::size_t first_query) const {
  RunInfo planned;
  planned.end = result.planned_end;
  std::size_t next = 0;
  const auto next_figure = [&] {
    const std::size_t query = next++;
    const bool is_complete = !result.program_failure && is_covered(queries_[query].window, planned, result.end);
    return is_complete ? metrics.figure(first_query + query) : std::nullopt;
  };
  const auto next_value = [&](const RunMeasure& measure) {
    const std::optional<double> first = next_figure();
    return measure.figures.size() == 1 ? first : quotient(first, next_figure());
  };
  std::vector<MeasureFinding> findings;
  for (const RunMeasure& measure : measures_) {
    MeasureFinding& found = findings.emplace_back(MeasureFinding{measure.text, measure.label, measure.unit});
    found.left_out = metrics.left_out(first_query + next);
    found.value = next_value(measure);
    for (const auto& [begin, end] : measure.windows) found.series.push_back({begin, end, next_value(measure)});
  }
  return findings;
}

}  // namespace orrery
