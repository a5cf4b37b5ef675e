// The number of instances that one metric asks for. After Kubernetes'
// pkg/controller/podautoscaler/replica_calculator.go.
#pragma once

#include <cstdint>
#include <optional>
#include <span>

#include "parts/deployment/autoscale_settings.h"
#include "run/supervisor/instance.h"

namespace orrery::supervisor {

struct UsageSample {
  std::int64_t value = 0;
  Instant window_begin = {};
};

// When the CPU use of a new instance counts. The defaults are those of kube-controller-manager.
struct StartUpPeriods {
  Duration cpu_initialization = Duration::seconds(300);
  Duration initial_readiness = Duration::seconds(30);
};

// How an instance enters the calculation.
enum class UsageState : std::uint8_t { measured, unready, missing, ignored };
UsageState usage_state(const Instance& instance, const std::optional<UsageSample>& sample,
                       deployment::ScalingTarget::Metric metric, Instant now, StartUpPeriods periods = {});

struct InstanceUsage {
  UsageState state = UsageState::measured;
  std::int64_t value = 0;
  std::int64_t request = 0;  // of CPU or memory, in the unit of `value`
};

class ReplicaCalculator {
 public:
  ReplicaCalculator(deployment::ScalingTarget target, double tolerance) : target_(target), tolerance_(tolerance) {}

  // For a metric of each instance. Nothing if no instance is measured, or if one lacks a request that it needs.
  std::optional<int> for_usage(int current, std::span<const InstanceUsage> instances) const;
  // For a metric of the whole group, which has `existing` instances now.
  int for_total(int existing, std::int64_t total) const;

 private:
  struct Sum;

  bool tolerates(double ratio) const { return 1 - tolerance_ <= ratio && ratio <= 1 + tolerance_; }
  double ratio_of(const Sum& sum) const;
  std::int64_t usage_when_busy(const InstanceUsage& instance) const;

  deployment::ScalingTarget target_;
  double tolerance_;
};

}  // namespace orrery::supervisor
