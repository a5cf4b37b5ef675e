// Measures the metrics that declare a harm, over the whole run and step by step.
#pragma once

#include <memory>
#include <vector>

#include "findings/incident.h"
#include "run/metrics.h"

namespace orrery {

// The metrics of stale reads and lags remember every write. A sampled run forgets them after so many operations.
inline constexpr std::int64_t kOperationsRemembered = 50'000;

class PolledMetrics final : public Sink {
 public:
  // With `is_sampled`, shares are then measured afresh, and all other metrics end.
  PolledMetrics(std::vector<MetricQuery> queries, findings::Polls polls, std::size_t node_count, bool is_sampled);

  bool reads_traffic() const override { return metrics_->reads_traffic(); }
  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

  // In the order of the queries, once the run is over.
  const std::vector<findings::Series>& series() const { return series_; }

 private:
  void begin_sample(std::size_t node_count);
  void end_sample(Instant now);
  void poll(Instant now);
  Duration step() const { return polls_.step_after(polled_); }

  const std::vector<MetricQuery> queries_;
  const findings::Polls polls_;
  const bool is_sampled_;
  RunInfo info_;
  std::vector<findings::Series> series_;
  std::vector<std::size_t> measured_;  // the queries of this sample
  std::unique_ptr<Metrics> metrics_;   // has two for each of those: one for the whole sample, and one for each step
  Instant sampled_from_, polled_;
  std::int64_t operations_ = 0;  // in this sample
};

// The queries of a system's harms, by how they are measured.
struct HarmQueries {
  std::vector<MetricQuery> whole, polled, sampled;
};
HarmQueries harm_queries(const SystemGraph& system, bool is_sampled);
// Only those that a summary of runs needs: the failures and the damage that the ledger does not count.
HarmQueries damage_queries(const SystemGraph& system);

findings::Series series_of(const MetricQuery& query, double figure = 0);

}  // namespace orrery
