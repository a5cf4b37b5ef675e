// Finds the group or link that limits a run's capacity, and the queues that are still growing when it ends.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "parts/metrics/link_metrics.h"
#include "run/metrics.h"
#include "run/result.h"
#include "run/terminal.h"
#include "scenario/scenario.h"

namespace orrery {

inline constexpr double kNearlySaturated = 0.9;  // a utilisation

// Finds the busiest link from the network's totals, which cost nothing for each message. Only samples can exclude
// a warm-up.
class LinkWatch final : public Sink {
 public:
  explicit LinkWatch(Duration warm_up = {});

  bool wants_loads() const override { return wants_links(); }
  bool wants_links() const override { return sampled_.has_value(); }
  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

  LoadFinding found;  // only the link

 private:
  const LinkLoads* links_ = nullptr;
  std::optional<LinkMeasure> sampled_;
};

// For load_finding().
std::vector<MetricQuery> load_queries(const Scenario& scenario);
LoadFinding load_finding(const Scenario& scenario, const Metrics& metrics, std::size_t first_query,
                         const LinkWatch& links);

// The lines "Load" of a report; empty unless a queue is growing or a group or link is nearly saturated.
std::string load_text(std::span<const RunResult> results, const Page& page);

}  // namespace orrery
