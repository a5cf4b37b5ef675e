// Computes Scenario::measures from the metrics of a run.
#pragma once

#include <optional>
#include <vector>

#include "engine/faults/fault_times.h"
#include "run/metrics.h"
#include "run/result.h"
#include "scenario/scenario.h"

namespace orrery {

// The value of "X per Y". Nothing if either is missing, or if the divisor is 0.
std::optional<double> quotient(std::optional<double> dividend, std::optional<double> divisor);

class MeasureQueries {
 public:
  // The scenario must outlive this.
  MeasureQueries(const Scenario& scenario, const FaultTimes& times);

  const std::vector<MetricQuery>& queries() const { return queries_; }
  // `metrics` was made with the queries from its position `first_query` on. A window that the run did not complete has
  // no value, and neither has a run in which a program failed.
  std::vector<MeasureFinding> findings(const RunResult& result, const Metrics& metrics, std::size_t first_query) const;

 private:
  const std::vector<RunMeasure>& measures_;
  std::vector<MetricQuery> queries_;  // for each measure: its figures, and then its figures in each window
};

}  // namespace orrery
