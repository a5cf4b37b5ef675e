// A target's lower bound on a success rate allows the failed requests of each run that keeps it, as the same
// expectation would.
#pragma once

#include <string>
#include <vector>

#include "engine/faults/fault_times.h"
#include "run/harm_watch.h"
#include "study/experiment/experiment.h"

namespace orrery::experiment {

// Identifies those bounds; empty if the target has none.
std::string allowance_text(const Experiment& experiment);

class Allowance {
 public:
  // The scenario is that of a level, and must outlive this.
  Allowance(const Experiment& experiment, const Scenario& scenario, const FaultTimes& times);

  Sink& sink() { return metrics_; }
  // Accepts the outages that the bounds cover, as if the scenario's `accept` had listed them.
  void apply(RunResult& result) const;

 private:
  std::vector<Condition> conditions_;
  std::vector<MetricQuery> bounds_;  // of the conditions
  HarmWatch watch_;
  Metrics metrics_;  // the bounds, and then the queries of the watch
};

}  // namespace orrery::experiment
