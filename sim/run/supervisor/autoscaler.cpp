#include "run/supervisor/autoscaler.h"

#include <algorithm>
#include <utility>

#include "parts/deployment/deployment_events.h"

namespace orrery::supervisor {

using deployment::ScalingTarget;

// Kubernetes first looks at an autoscaler after one period, and then counts the number of instances as a
// recommendation.
Autoscaler::Autoscaler(Supervisor& supervisor, Deployment& deployment, ReplicaController& controller)
    : world_(supervisor.world()),
      deployment_(deployment),
      controller_(controller),
      settings_(deployment::read_autoscale_settings(deployment.group().values)),
      decider_(settings_, {.recommendations = {{Instant::at(settings_.period), controller.replicas()}}}) {
  for (const ScalingTarget& target : settings_.targets)
    for (const GroupSpec* group : deployment::measured_groups(deployment.group(), target.metric))
      meters_.try_emplace(group->name, world_, *supervisor.find(group->name));
  world_.schedule(Instant::start(), [this] { scale(std::nullopt); });
  schedule_window(Instant::at(settings_.first_decision() - settings_.metric_age));
}

Autoscaler::Readings Autoscaler::read() {
  Readings readings;
  for (auto& [group, meter] : meters_) readings[group] = meter.read();
  return readings;
}

std::optional<std::int64_t> Autoscaler::read_lag() const {
  const auto target = std::ranges::find(settings_.targets, ScalingTarget::Metric::lag, &ScalingTarget::metric);
  return target == settings_.targets.end() ? std::nullopt : meters_.at(deployment_.group().name).lag(target->value);
}

void Autoscaler::schedule_window(Instant end) {
  if (end + settings_.metric_age >= world_.end()) return;
  world_.schedule(end - std::min(settings_.metric_window, end.since_start()), [this, end] {
    world_.schedule(end, [this, first = read()] { close_window({first}); });
    schedule_window(end + settings_.period);
  });
}

void Autoscaler::close_window(Measurement measurement) {
  measurement.last = read();
  measurement.lag = read_lag();
  world_.schedule(world_.now() + settings_.metric_age, [this, aged = std::move(measurement)] { decide(aged); });
}

void Autoscaler::decide(const Measurement& measurement) {
  std::vector<std::optional<int>> proposals;
  proposals.reserve(settings_.targets.size());
  for (const ScalingTarget& target : settings_.targets) proposals.push_back(propose(target, measurement));
  const std::optional<int> recommendation = recommendation_of(controller_.replicas(), proposals);
  scale(recommendation);

  if (!recommendation && !lacks_metrics_) deployment_.record(deployment::kMetricsMissing);
  lacks_metrics_ = !recommendation;
  // A group at its maximum is reported once, even if the recommendation wavers.
  if (controller_.replicas() < settings_.max)
    is_capped_ = false;
  else if (recommendation && *recommendation > settings_.max && !std::exchange(is_capped_, true))
    deployment_.record(deployment::kScalingCapped, {.maximum = settings_.max, .recommended = *recommendation});
}

std::optional<int> Autoscaler::propose(const ScalingTarget& target, const Measurement& measurement) const {
  const ReplicaCalculator calculator(target, settings_.tolerance);
  const std::span<const Instance> instances = deployment_.instances();
  if (target.metric == ScalingTarget::Metric::lag) {
    const std::optional<std::int64_t> lag = settings_.is_lag_current ? read_lag() : measurement.lag;
    if (!lag) return std::nullopt;
    return calculator.for_total(static_cast<int>(std::ranges::count_if(instances, &Instance::is_active)), *lag);
  }
  std::vector<InstanceUsage> usages;
  for (std::size_t position = 0; position < instances.size(); ++position)
    if (instances[position].is_active()) usages.push_back(usage_of_pod(position, target.metric, measurement));
  return calculator.for_usage(controller_.replicas(), usages);
}

// As in Kubernetes, a pod lacks the metric or the request if one of its measured containers does.
InstanceUsage Autoscaler::usage_of_pod(std::size_t position, ScalingTarget::Metric metric,
                                       const Measurement& measurement) const {
  const Instance& instance = deployment_.instances()[position];
  UsageSample sum;
  std::int64_t requests = 0;
  bool has_samples = true, has_requests = true;
  for (const GroupSpec* group : deployment::measured_groups(deployment_.group(), metric)) {
    // An old measurement can be that of the node's previous instance.
    const UsageReading& last = measurement.last.at(group->name)[position];
    const std::optional<UsageSample> sample =
        last.instance.created == instance.created
            ? usage_between(measurement.first.at(group->name)[position], last, metric)
            : std::nullopt;
    if (sample) sum = {sum.value + sample->value, sample->window_begin};
    has_samples = has_samples && sample;
    const std::int64_t request =
        deployment::requested_amount(meters_.at(group->name).deployment().values(group->nodes[position]), metric);
    requests += request;
    has_requests = has_requests && request > 0;
  }
  return {usage_state(instance, has_samples ? std::optional(sum) : std::nullopt, metric, world_.now()),
          has_samples ? sum.value : 0, has_requests ? requests : 0};
}

void Autoscaler::scale(std::optional<int> recommendation) {
  const int current = controller_.replicas();
  const int next = decider_.decide(world_.now(), current, recommendation);
  if (next == current) return;
  deployment_.record(next > current ? deployment::kScaledUp : deployment::kScaledDown,
                     {.previous = current, .replicas = next, .recommended = recommendation.value_or(next)});
  controller_.set_replicas(next);
}

}  // namespace orrery::supervisor
