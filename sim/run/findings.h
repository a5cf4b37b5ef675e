// Derives a run's findings from its requests, its metrics, the ledger and the checkers.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "run/mechanism_watch.h"
#include "run/metric_episodes.h"
#include "run/occasions.h"
#include "run/request_watch.h"
#include "run/summary_queries.h"

namespace orrery {

// Those that follow from the violations, the ledger's report and the expectations, without occasions.
std::vector<RunFinding> verdict_findings(const RunResult& result);

class FindingWatch final : public Sink {
 public:
  // Without `keeps_history`, it omits the metrics whose memory grows with each write.
  FindingWatch(const Scenario& scenario, bool keeps_history);

  // Of the metrics that declare a harm.
  const std::vector<SummaryQuery>& queries() const { return queries_; }
  // A second sink that the run must feed.
  Sink& metric_episodes() { return metric_episodes_; }

  void on_start(const RunInfo& info) override { info_ = info; }
  void on_batch(const RecordBatch& batch) override;
  // `result` is otherwise complete, and `figures` are the answers to queries().
  std::vector<RunFinding> finish(const RunResult& result, const std::vector<MetricFinding>& figures);

 private:
  using Strike = Occasions::Strike;

  const std::vector<Strike>& strikes() const { return occasions_.strikes(); }
  Instant step_of(Instant time) const { return time - time.since_start() % step_; }
  void add_suspects(RunFinding& finding, const RunResult& result) const;
  std::vector<RunFinding> split(RunFinding whole) const;
  void mark_minor_requests(RunFinding& finding, std::span<const RunFinding> all) const;
  void add_mechanism(RunFinding& finding, std::span<const RunFinding> all, Instant end) const;
  void add_survived_faults(std::vector<RunFinding>& findings, Instant end) const;

  const Duration step_;  // of profiles; whole seconds
  const SystemGraph& system_;
  RunInfo info_;
  std::vector<SummaryQuery> queries_;
  MetricEpisodes metric_episodes_;
  MechanismWatch mechanisms_;
  Occasions occasions_;
  std::deque<RequestWatch> clients_;
  std::vector<RequestWatch*> client_of_;  // by node; nullptr if it is no client
};

}  // namespace orrery
