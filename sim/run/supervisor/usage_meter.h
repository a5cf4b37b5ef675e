// Measures a group for its autoscaler, as metrics-server and KEDA do. It sends no message, so no partition affects it.
#pragma once

#include <optional>
#include <vector>

#include "engine/world.h"
#include "run/supervisor/deployment.h"
#include "run/supervisor/replica_calculator.h"

namespace orrery::supervisor {

// The counters of one node at one instant.
struct UsageReading {
  Instant time;
  Instance instance;
  bool is_up = false;
  ResourceUse resources = {};
  double busy_seconds = 0;  // the integral of the share of busy workers
};

// CPU in millicores, memory in bytes, and workers as a part of ScalingTarget::kAllWorkers. A mean over time exists only
// if one process has run from `begin` to `end`.
std::optional<UsageSample> usage_between(const UsageReading& begin, const UsageReading& end,
                                         deployment::ScalingTarget::Metric metric);

class UsageMeter final : private Sink {
 public:
  // Before the run, which it must outlive.
  UsageMeter(World& world, const Deployment& deployment);

  const Deployment& deployment() const { return deployment_; }
  // By the position in the group.
  std::vector<UsageReading> read();
  // Of a consumer group. See LagSurvey::lag.
  std::optional<std::int64_t> lag(std::int64_t target) const;

 private:
  struct Workers {
    double seconds_at(Instant time) const { return seconds + share * (time - since).seconds(); }

    Instant since;
    double seconds = 0, share = 0;
  };

  // The meter asks for the load samples itself, so no other sink changes what it sees.
  bool wants_loads() const override { return true; }
  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override { info_ = &info; }
  void on_batch(const RecordBatch& batch) override;

  World& world_;
  const Deployment& deployment_;
  const RunInfo* info_ = nullptr;
  std::vector<Workers> workers_;
};

}  // namespace orrery::supervisor
