#include "run/supervisor/replica_calculator.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace orrery::supervisor {

using deployment::ScalingTarget;

namespace {

bool may_include_start_up(const Instance& instance, const UsageSample& sample, Instant now, StartUpPeriods periods) {
  if (instance.is_initial) return false;
  if (now < instance.started + periods.cpu_initialization)
    return !instance.is_ready() || sample.window_begin < instance.readiness_changed;
  return !instance.is_ready() && instance.readiness_changed < instance.started + periods.initial_readiness;
}

int whole_instances(double instances) {
  return static_cast<int>(std::min<double>(std::ceil(instances), std::numeric_limits<int>::max()));
}

}  // namespace

UsageState usage_state(const Instance& instance, const std::optional<UsageSample>& sample, ScalingTarget::Metric metric,
                       Instant now, StartUpPeriods periods) {
  if (!instance.is_active()) return UsageState::ignored;
  if (instance.phase == Phase::pending) return UsageState::unready;
  if (!sample) return UsageState::missing;
  if (metric == ScalingTarget::Metric::cpu && may_include_start_up(instance, *sample, now, periods))
    return UsageState::unready;
  return UsageState::measured;
}

struct ReplicaCalculator::Sum {
  void add(const InstanceUsage& instance, std::int64_t value) {
    usage += static_cast<double>(value);
    requests += static_cast<double>(instance.request);
    ++instances;
  }

  double usage = 0, requests = 0;
  int instances = 0;
};

// Kubernetes rounds the mean down to a whole number, which can change the result by one instance.
double ReplicaCalculator::ratio_of(const Sum& sum) const {
  const double mean = target_.is_relative_to_request() ? sum.usage * 100 / sum.requests : sum.usage / sum.instances;
  return std::floor(mean) / static_cast<double>(target_.value);
}

std::int64_t ReplicaCalculator::usage_when_busy(const InstanceUsage& instance) const {
  return target_.is_relative_to_request() ? instance.request * std::max<std::int64_t>(100, target_.value) / 100
                                          : target_.value;
}

std::optional<int> ReplicaCalculator::for_usage(int current, std::span<const InstanceUsage> instances) const {
  Sum measured;
  for (const InstanceUsage& instance : instances) {
    if (instance.state != UsageState::ignored && target_.is_relative_to_request() && instance.request == 0)
      return std::nullopt;
    if (instance.state == UsageState::measured) measured.add(instance, instance.value);
  }
  if (measured.instances == 0) return std::nullopt;
  if (tolerates(ratio_of(measured))) return current;

  // The other instances get the usage that speaks against the change.
  const bool is_up = ratio_of(measured) > 1;
  Sum all = measured;
  for (const InstanceUsage& instance : instances)
    if (instance.state == UsageState::missing || (instance.state == UsageState::unready && is_up))
      all.add(instance, is_up ? 0 : usage_when_busy(instance));
  const double ratio = ratio_of(all);
  if (tolerates(ratio) || (ratio > 1) != is_up) return current;
  const int wanted = whole_instances(ratio * all.instances);
  if (all.instances == measured.instances) return wanted;
  return is_up ? std::max(wanted, current) : std::min(wanted, current);
}

int ReplicaCalculator::for_total(int existing, std::int64_t total) const {
  const auto amount = static_cast<double>(total), target = static_cast<double>(target_.value);
  return existing > 0 && tolerates(amount / (target * existing)) ? existing : whole_instances(amount / target);
}

}  // namespace orrery::supervisor
