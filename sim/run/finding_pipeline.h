// Passes a run through the stages of sim/run/findings.
#pragma once

#include <vector>

#include "run/findings/signals.h"
#include "run/harm_metrics.h"
#include "run/ledger/losses.h"
#include "run/run.h"

namespace orrery {

// For a stored result without findings: those that follow from its checks and its ledger, without faults.
std::vector<RunFinding> verdict_findings(const RunResult& result);

class FindingPipeline {
 public:
  explicit FindingPipeline(const Scenario& scenario);

  // The run must feed these sinks, and measure these queries.
  std::vector<Sink*> sinks() { return {&signals_, &polled_}; }
  const std::vector<MetricQuery>& queries() const { return queries_.whole; }

  // `result` is otherwise complete, and `metrics` has the answers from the position `first_query` on.
  std::vector<RunFinding> finish(const RunResult& result, const ledger::LossTimes& losses, const Metrics& metrics,
                                 std::size_t first_query);

 private:
  const Scenario& scenario_;
  findings::Signals signals_;
  findings::Polls polls_{scenario_.run_for, scenario_.faults};
  HarmQueries queries_;
  PolledMetrics polled_;
};

}  // namespace orrery
