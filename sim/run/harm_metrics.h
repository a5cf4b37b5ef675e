// Measures the metrics that declare a harm, over the whole run and step by step.
#pragma once

#include <span>
#include <vector>

#include "run/findings/incident.h"
#include "run/metrics.h"

namespace orrery {

class PolledMetrics final : public Sink {
 public:
  PolledMetrics(std::span<const MetricQuery> queries, findings::Polls polls, std::size_t node_count);

  bool reads_traffic() const override { return metrics_.reads_traffic(); }
  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

  // In the order of the queries, once the run is over.
  const std::vector<findings::Series>& series() const { return series_; }

 private:
  void poll(Instant now);
  Duration step() const { return polls_.step_after(polled_); }

  const findings::Polls polls_;
  Metrics metrics_;  // has two for each query: one for the whole run, and one for each step
  std::vector<findings::Series> series_;
  Instant polled_, end_;
};

// The queries of a system's harms, by how they are measured.
struct HarmQueries {
  std::vector<MetricQuery> whole, polled;
};
HarmQueries harm_queries(const SystemGraph& system);

findings::Series series_of(const MetricQuery& query, double figure = 0);

}  // namespace orrery
