#include "scenario/editing/supervised_groups.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/deployment/autoscale_settings.h"
#include "parts/deployment/deployment_settings.h"
#include "parts/deployment/lifecycle_settings.h"
#include "parts/deployment/rollout_settings.h"
#include "scenario/pods.h"

namespace orrery::editing {

namespace {

// The settings allow centuries, whose sums would overflow. No menu or search waits for more than a day.
Duration cappedProduct(Duration time, std::int64_t count) {
  constexpr Duration kDay = Duration::milliseconds(86'400'000);
  return std::min(time, kDay / count) * count;
}

// The time of so many probes, or zero if the group lacks this probe.
Duration probingTime(const ParameterValues& values, const std::string& probe, const char* threshold) {
  const std::string path = "deployment." + probe;
  if (!values.has(path)) return {};
  const std::int64_t probes = values.has(path + threshold) ? values.integer(path + threshold) : 1;
  return cappedProduct(values.duration(path + ".period"), probes) + values.duration(path + ".timeout");
}

Duration timeUntilReady(const ParameterValues& values) {
  // The supervisor notices the start, and may need a second look.
  return values.duration("deployment.sync_period") * 2 +
         std::max({deployment::lifecycle_of(values, values).start_time,
                   values.duration("deployment.startup_probe.initial_delay"),
                   values.duration("deployment.readiness_probe.initial_delay")}) +
         probingTime(values, "startup_probe", ".success_threshold") +
         probingTime(values, "readiness_probe", ".success_threshold");
}

std::int64_t rolloutWaves(const Group& group) {
  if (group.spares == 0 && deployment::strategy(group.values) != deployment::Strategy::recreate) return group.count;
  const deployment::RolloutBounds bounds = deployment::rollout_bounds(group.values, group.count);
  const int at_once = bounds.total_max - bounds.available_min;
  return (group.count + at_once - 1) / at_once;
}

}  // namespace

SupervisorTimes supervisorTimes(const Scenario& scenario, std::string_view group) {
  const Group* leader = pod_leader(scenario, group);
  if (leader == nullptr) return {};
  const ParameterValues& values = leader->values;
  Duration start, stop, detection;
  for (const Group& member : scenario.groups) {
    if ((member.name != leader->name && member.beside != leader->name) || !deployment::is_supervised(member.values))
      continue;
    start += timeUntilReady(member.values);
    stop += member.values.duration("deployment.pre_stop");
    for (const char* probe : {"liveness_probe", "readiness_probe"})
      detection = std::max(detection, probingTime(member.values, probe, ".failure_threshold"));
  }
  const Duration delay = values.duration("deployment.endpoint_delay");
  const Duration creation = values.duration("deployment.provision_time") + start;
  const Duration wave = creation + deployment::min_ready(values) + (leader->spares == 0 ? stop : Duration());
  SupervisorTimes times{.detection = detection + delay,
                        .restart = values.duration("deployment.restart.backoff") + start + delay,
                        .rollout = cappedProduct(wave, rolloutWaves(*leader)) + stop + delay};
  if (deployment::is_autoscaled(values))
    times.scale_up = values.duration("deployment.autoscale.period") * 2 + creation + delay;
  return times;
}

std::string rolloutFault(const Group& group) { return fmt::format("{}: {}", kRollingUpdateVerb.text(), group.name); }

std::string badVersionFault(const Group& group) {
  return fmt::format("{}, set: {{ {} }}", rolloutFault(group),
                     group.values.has("error_rate") ? "error_rate: 100%" : "deployment.start_time: 24h");
}

}  // namespace orrery::editing
