#include "parts/deployment/rollout_settings.h"

#include <algorithm>

#include "base/text/words.h"
#include "parts/deployment/deployment_settings.h"
#include "parts/kit/system_graph.h"

namespace orrery::deployment {

namespace {

constexpr std::string_view kMaxSurge = "deployment.rolling_update.max_surge",
                           kMaxUnavailable = "deployment.rolling_update.max_unavailable",
                           kStrategy = "deployment.rolling_update.strategy";
constexpr std::string_view kStrategies = "rolling|recreate|stateful-set|parallel-stateful-set";  // as in Strategy

// `sections` are separated by spaces.
bool is_within_any(std::string_view path, std::string_view sections) {
  return std::ranges::any_of(words(sections), [&](std::string_view section) {
    return path == section || (path.starts_with(section) && path[section.size()] == '.');
  });
}

}  // namespace

std::span<const Parameter> rollout_settings() {
  static constexpr Parameter kRows[] = {
      {"deployment.rolling_update", ParameterType::section, "none", "",
       "Pace at which the fault `rolling-update` replaces instances"},
      {kStrategy, ParameterType::choice, "rolling", kStrategies,
       "`recreate` ends all old instances first. A StatefulSet replaces one at a time in place, and unless it is "
       "parallel, also scales in that way"},
      {kMaxSurge, ParameterType::count_or_percent, "25%", "0..1000",
       "Instances that may exist beyond the wanted number. A percentage is rounded up"},
      {kMaxUnavailable, ParameterType::count_or_percent, "25%", "0..1000",
       "Instances of the wanted number that may be unavailable. A percentage is rounded down"},
      {"deployment.rolling_update.min_ready", ParameterType::duration, "0s", "0s..24h",
       "Time for which a new instance must be ready before it counts as available"},
      {"deployment.rolling_update.readiness_gate", ParameterType::boolean, "false", "",
       "An instance counts as available only once callers have it on their list. `min_ready` begins then"},
      {"deployment.rolling_update.progress_deadline", ParameterType::duration, "10min", "1ms..48h",
       "Time without progress after which a rollout is reported as stalled. It is not rolled back"},
  };
  return kRows;
}

std::string rollout_misfit(const GroupSpec& group) {
  const ParameterValues& values = group.values;
  const auto is_zero = [&](std::string_view path) {
    return values.count_of(path, 1, ParameterValues::Rounding::up) == 0;
  };
  if (is_zero(kMaxSurge) && is_zero(kMaxUnavailable))
    return "deployment.rolling_update.max_unavailable: must not be 0 if max_surge is 0";
  if (progress_deadline(values) <= values.duration("deployment.rolling_update.min_ready"))
    return "deployment.rolling_update.min_ready: must be shorter than progress_deadline";
  return {};
}

Strategy strategy(const ParameterValues& values) {
  const std::vector<std::string_view> names = parts_between(kStrategies, "|");
  return static_cast<Strategy>(std::ranges::find(names, values.word(kStrategy)) - names.begin());
}

// After ResolveFenceposts in Kubernetes' deployment_util.go.
RolloutBounds rollout_bounds(const ParameterValues& values, int replicas) {
  if (replicas == 0) return {};
  if (strategy(values) != Strategy::rolling) return {replicas, replicas, is_stateful_set(values) ? replicas - 1 : 0};
  const auto surge = static_cast<int>(values.count_of(kMaxSurge, replicas, ParameterValues::Rounding::up));
  auto unavailable = static_cast<int>(values.count_of(kMaxUnavailable, replicas, ParameterValues::Rounding::down));
  if (surge == 0 && unavailable == 0) unavailable = 1;  // or else no step would be possible
  return {replicas, replicas + surge, std::max(0, replicas - unavailable)};
}

Duration min_ready(const ParameterValues& values) {
  const Duration time = values.duration("deployment.rolling_update.min_ready");
  if (!values.boolean("deployment.rolling_update.readiness_gate")) return time;
  return time + values.duration("deployment.endpoint_delay") + values.duration("deployment.registration_delay");
}

Duration progress_deadline(const ParameterValues& values) {
  return values.duration("deployment.rolling_update.progress_deadline");
}

bool can_differ_by_version(std::string_view path, const Parameter* setting) {
  if (is_within_any(path,
                    "calls disk feed deployment.autoscale deployment.rolling_update deployment.sidecar "
                    "deployment.same_process deployment.endpoint_delay deployment.registration_delay"))
    return false;
  if (setting != nullptr && (is_distribution(setting->type) || setting->path == "error_rate")) return true;
  return path.starts_with("deployment.") || is_within_any(path, "workers queue hold_worker idle_timeout cold_start");
}

}  // namespace orrery::deployment
