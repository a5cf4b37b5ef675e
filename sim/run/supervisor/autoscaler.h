// The control loop of one autoscaled group. It decides at each multiple of its period:
//
//   first readings --metric_window--> last readings --metric_age--> decision
#pragma once

#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "run/supervisor/replica_controller.h"
#include "run/supervisor/scale_decider.h"
#include "run/supervisor/supervisor.h"
#include "run/supervisor/usage_meter.h"

namespace orrery::supervisor {

class Autoscaler {
 public:
  // Before the run, which it must outlive.
  Autoscaler(Supervisor& supervisor, Deployment& deployment, ReplicaController& controller);
  Autoscaler(const Autoscaler&) = delete;
  Autoscaler& operator=(const Autoscaler&) = delete;

 private:
  using Readings = std::map<std::string_view, std::vector<UsageReading>>;  // by the name of the group
  struct Measurement {
    Readings first, last = {};
    std::optional<std::int64_t> lag = {};
  };

  Readings read();
  std::optional<std::int64_t> read_lag() const;
  void schedule_window(Instant end);
  void close_window(Measurement measurement);
  void decide(const Measurement& measurement);
  std::optional<int> propose(const deployment::ScalingTarget& target, const Measurement& measurement) const;
  InstanceUsage usage_of_pod(std::size_t position, deployment::ScalingTarget::Metric metric,
                             const Measurement& measurement) const;
  void scale(std::optional<int> recommendation);

  World& world_;
  Deployment& deployment_;
  ReplicaController& controller_;
  const deployment::AutoscaleSettings settings_;
  std::map<std::string_view, UsageMeter> meters_;  // of each group that a target measures
  ScaleDecider decider_;
  bool lacks_metrics_ = false, is_capped_ = false;  // at the latest decision
};

}  // namespace orrery::supervisor
