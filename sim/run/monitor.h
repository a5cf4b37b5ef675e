// Answers the metric guards of nodes while the run goes on. It is the one sink that affects a run, so it is attached
// whenever the scenario has guards, whatever else observes the run.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "base/core/sink.h"
#include "parts/kit/metric_guards.h"
#include "run/metrics.h"
#include "scenario/expectations/metric_guard_text.h"

namespace orrery {

class Monitor final : public Sink {
 public:
  // The system has been validated, and outlives the monitor.
  explicit Monitor(const SystemGraph& system);

  bool is_empty() const { return groups_.empty(); }
  // nullptr if the group has no guards.
  MetricGuards* guards_of(const std::string& group);

  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) override;

 private:
  struct GroupGuards final : MetricGuards {
    GroupGuards(const Monitor& owner, const SystemGraph& system, std::vector<MetricGuard> all);
    std::vector<State> check(Duration length) override;
    void slide();

    const Monitor& monitor;
    std::vector<MetricGuard> guards;
    Metrics metrics;                    // a query for each guard
    Duration window = Duration::max();  // known from the first check on
  };

  std::map<std::string, GroupGuards> groups_;
  const RunInfo* info_ = nullptr;
  Instant now_;  // of the latest Record
};

}  // namespace orrery
