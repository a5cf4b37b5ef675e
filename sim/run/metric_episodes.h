// Finds when metrics exceed their harmless value, by measuring each hundredth of the run separately.
#pragma once

#include <vector>

#include "run/metrics.h"
#include "run/run_finding.h"

namespace orrery {

class MetricEpisodes final : public Sink {
 public:
  // The queries' windows must be sliding.
  MetricEpisodes(std::size_t node_count, std::vector<MetricQuery> queries, Duration run_for);

  bool reads_traffic() const override { return metrics_.reads_traffic(); }
  void on_start(const RunInfo& info) override { metrics_.on_start(info); }
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

  // Gives the finding its episodes, if its metric and group are those of a query.
  // Consumers lag until their group has formed, so a lag that is over before `started` does not count.
  void date(RunFinding& finding, Instant started) const;

 private:
  void poll(Instant now);

  std::vector<MetricQuery> queries_;
  Metrics metrics_;
  Duration step_;
  Instant polled_;
  std::vector<RunFinding> extents_;  // by query
  std::vector<Instant> harmed_at_;   // by query: its latest sample, or Instant::max() if that was harmless
};

}  // namespace orrery
