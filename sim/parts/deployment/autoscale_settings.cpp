#include "parts/deployment/autoscale_settings.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/words.h"
#include "parts/deployment/deployment_settings.h"
#include "parts/deployment/resource_settings.h"

namespace orrery::deployment {

namespace {

constexpr std::string_view kPolicyPeriod = "15s";
constexpr std::string_view kWholePod = "pod", kItself = "itself";
constexpr std::string_view kMeasuredHelp =
    "Whose use and request count: this group `itself`, a group `beside` it, or `pod` for the sum over all of these";
constexpr std::string_view kFurtherLimitsHelp =
    "More limits like `instances` and `percent`, each with its period, such as \"10 per 1min, 200% per 5min\"";

std::string autoscale_path(std::string_view key) { return fmt::format("deployment.autoscale.{}", key); }

std::string measured_path(ScalingTarget::Metric metric) {
  return autoscale_path(metric == ScalingTarget::Metric::cpu ? "cpu_of" : "memory_of");
}

std::vector<ScalingTarget> read_scaling_targets(const ParameterValues& values) {
  using enum ScalingTarget::Metric;
  constexpr double kDefaultShare = 0.8;
  std::vector<ScalingTarget> targets;
  const auto add = [&](ScalingTarget::Metric metric, double share) {
    targets.push_back({metric, std::llround(share * (metric == workers ? ScalingTarget::kAllWorkers : 100))});
  };
  if (values.has("deployment.autoscale.cpu")) add(cpu, values.number("deployment.autoscale.cpu"));
  if (values.has("deployment.autoscale.memory")) add(memory, values.number("deployment.autoscale.memory"));
  if (const char* path = "deployment.autoscale.cpu_per_instance"; values.has(path))
    targets.push_back({cpu, std::llround(1000 * values.number(path)), true});
  if (const char* path = "deployment.autoscale.memory_per_instance"; values.has(path))
    targets.push_back({memory, static_cast<std::int64_t>(values.size(path)), true});
  if (values.has("deployment.autoscale.workers")) add(workers, values.number("deployment.autoscale.workers"));
  if (values.has("deployment.autoscale.lag")) targets.push_back({lag, values.integer("deployment.autoscale.lag")});
  const bool follows_cpu =
      resource_spec(values).cpu_request > 0 || values.word("deployment.autoscale.cpu_of") != kItself;
  if (targets.empty()) add(follows_cpu ? cpu : workers, kDefaultShare);
  return targets;
}

// metrics-server asks the kubelets every 15 s, and they sample about as often. Each of the two adds half of that time
// on average. KEDA asks the broker when the autoscaler decides.
Duration usual_metric_age(const std::vector<ScalingTarget>& targets, Duration period) {
  const bool has_only_lag = targets.size() == 1 && targets.front().metric == ScalingTarget::Metric::lag;
  return has_only_lag ? Duration() : std::min(period, Duration::seconds(15));
}

// Nothing if the text is not like "10 per 1min, 200% per 5min", with the ranges of the other limits.
std::optional<std::vector<ScalingPolicy>> read_further_limits(std::string_view text) {
  std::vector<ScalingPolicy> policies;
  if (text == "none") return policies;
  for (const std::string_view limit : parts_between(text, ",")) {
    const std::vector<std::string_view> parts = words(limit);
    if (parts.size() != 3 || parts[1] != "per") return std::nullopt;
    const bool is_percent = parts[0].ends_with('%');
    const auto fits = [](std::string_view key, std::string_view value) {
      return read_parameter(*settings().find(autoscale_path("scale_up.").append(key)), value).has_value();
    };
    if (!fits(is_percent ? "percent" : "instances", parts[0]) || !fits("percent_period", parts[2])) return std::nullopt;
    const double amount = is_percent ? 100 * *read_ratio(parts[0]) : *read_number(parts[0]);
    policies.push_back({is_percent, static_cast<int>(std::lround(amount)), *read_duration(parts[2])});
  }
  return policies;
}

ScalingRules read_scaling_rules(const ParameterValues& values, std::string_view direction) {
  const std::string path = autoscale_path(direction);
  ScalingRules rules{values.duration(path + ".stabilization")};
  if (values.word(path + ".select") == "min") rules.select = ScalingRules::Select::min;
  if (values.word(path + ".select") == "disabled") rules.select = ScalingRules::Select::disabled;
  const bool has_instances = values.has(path + ".instances"), has_percent = values.has(path + ".percent");
  rules.policies = read_further_limits(values.word(path + ".further_limits")).value_or(rules.policies);
  const bool has_defaults = !has_instances && !has_percent && rules.policies.empty();
  if (has_instances || (has_defaults && direction == "scale_up"))
    rules.policies.push_back({false, has_defaults ? 4 : static_cast<int>(values.integer(path + ".instances")),
                              values.duration(path + ".instances_period")});
  if (has_percent || has_defaults)
    rules.policies.push_back(
        {true, has_defaults ? 100 : static_cast<int>(std::lround(100 * values.number(path + ".percent"))),
         values.duration(path + ".percent_period")});
  return rules;
}

// For a target of cpu or memory. As in Kubernetes, a named container or pod that lacks a request only has no metric.
const char* container_misfit(const GroupSpec& container, const ScalingTarget& target, bool is_named) {
  const bool lacks_request =
      !is_named && target.is_relative_to_request() && requested_amount(container.values, target.metric) == 0;
  if (target.metric == ScalingTarget::Metric::cpu) {
    if (!container.kind->uses.service_time) return ".cpu: this kind has no service time, so it uses no CPU";
    if (!lacks_request) return nullptr;
    return ".cpu: the target is relative to the CPU request; set deployment.resources.requests.cpu, such as 500m";
  }
  if (!lacks_request && container.values.has("deployment.memory")) return nullptr;
  if (target.is_absolute) return ".memory_per_instance: set deployment.memory, which says how much an instance uses";
  return ".memory: the target compares use and request; set deployment.memory and "
         "deployment.resources.requests.memory";
}

const char* scaling_target_misfit(const GroupSpec& group, const ScalingTarget& target) {
  const bool processes_events = effect_of(*group.kind) == ConsumerRole::Effect::calls;
  switch (target.metric) {
    case ScalingTarget::Metric::cpu:
    case ScalingTarget::Metric::memory:
      if (const auto measured = measured_groups(group, target.metric); !measured.empty())
        return container_misfit(*measured.front(), target, group.values.word(measured_path(target.metric)) != kItself);
      return target.metric == ScalingTarget::Metric::cpu
                 ? ".cpu_of: expected `itself`, `pod`, or a group beside it that has a `deployment`"
                 : ".memory_of: expected `itself`, `pod`, or a group beside it that has a `deployment`";
    case ScalingTarget::Metric::workers:
      if (group.values.has("workers") && is_unlimited(group.values.integer("workers")))
        return ": unlimited workers are never busy enough; give `workers` a number, or use another target";
      if (processes_events || group.values.has("workers")) break;
      return ": this kind has no workers to measure; use the target `cpu` or `memory`, with its request under "
             "deployment.resources.requests";
    case ScalingTarget::Metric::lag:
      if (processes_events && !group.values.has("election")) break;
      return ".lag: needs a consumer whose instances share the messages; use the target `cpu` or `workers`";
  }
  return nullptr;
}

}  // namespace

std::span<const Parameter> autoscale_settings() {
  static constexpr Parameter kRows[] = {
      {"deployment.autoscale", ParameterType::section, "none", "",
       "Adjusts the number of instances to a target, like a HorizontalPodAutoscaler. The default target is cpu: 80% if "
       "the group has a CPU request or `cpu_of`, and otherwise workers: 80%"},
      {"deployment.autoscale.min", ParameterType::integer, "1", "1..1000", "Smallest number of instances"},
      {"deployment.autoscale.max", ParameterType::integer, "10", "1..1000", "Largest number of instances"},
      {"deployment.autoscale.cpu", ParameterType::ratio, "none", "1%..10000%",
       "Target for the mean CPU use, relative to resources.requests.cpu"},
      {"deployment.autoscale.memory", ParameterType::ratio, "none", "1%..10000%",
       "Target for the mean memory use, relative to resources.requests.memory"},
      {"deployment.autoscale.cpu_per_instance", ParameterType::cores, "none", "1m..1024",
       "Target for the mean CPU use, whatever the request (Kubernetes' AverageValue)"},
      {"deployment.autoscale.memory_per_instance", ParameterType::memory, "none", "1Ki..64Ti",
       "Target for the mean memory use, whatever the request (Kubernetes' AverageValue)"},
      {"deployment.autoscale.cpu_of", ParameterType::label, kItself, "", kMeasuredHelp},
      {"deployment.autoscale.memory_of", ParameterType::label, kItself, "", kMeasuredHelp},
      {"deployment.autoscale.workers", ParameterType::percent, "none", "1%..100%",
       "Target for the mean share of busy workers, including those that wait for a call"},
      {"deployment.autoscale.lag", ParameterType::integer, "none", "1..1000000000",
       "Target for a consumer's uncommitted or unacknowledged messages per instance (KEDA's lagThreshold)"},
      {"deployment.autoscale.period", ParameterType::duration, "15s", "100ms..24h", "Time between two decisions"},
      {"deployment.autoscale.metric_window", ParameterType::duration, "none", "10ms..1h",
       "Time over which CPU use and busy workers are averaged. If unset, it equals `period`"},
      {"deployment.autoscale.metric_age", ParameterType::duration, "none", "0s..1h",
       "Time from a measurement to the decision that uses it. Without it, 15s or a shorter `period`, and 0s for `lag`"},
      {"deployment.autoscale.tolerance", ParameterType::percent, "10%", "",
       "Deviation from the target that causes no change"},
      {"deployment.autoscale.scale_up", ParameterType::section, "none", "",
       "Rules for scaling up. Without `instances` and `percent`, the limits are 4 instances and 100%"},
      {"deployment.autoscale.scale_up.stabilization", ParameterType::duration, "0s", "0s..1h",
       "The group grows only to the lowest recommendation within this time"},
      {"deployment.autoscale.scale_up.instances", ParameterType::integer, "none", "1..10000",
       "Largest change within instances_period, in instances"},
      {"deployment.autoscale.scale_up.instances_period", ParameterType::duration, kPolicyPeriod, "1ms..30min",
       "Period of the limit `instances`"},
      {"deployment.autoscale.scale_up.percent", ParameterType::ratio, "none", "1%..100000%",
       "Largest change within percent_period, relative to the instances at its start"},
      {"deployment.autoscale.scale_up.percent_period", ParameterType::duration, kPolicyPeriod, "1ms..30min",
       "Period of the limit `percent`"},
      {"deployment.autoscale.scale_up.further_limits", ParameterType::text, "none", "", kFurtherLimitsHelp},
      {"deployment.autoscale.scale_up.select", ParameterType::choice, "max", "max|min|disabled",
       "Applies the limit that allows the larger change or the smaller one, or allows no change"},
      {"deployment.autoscale.scale_down", ParameterType::section, "none", "",
       "Rules for scaling down. Without `instances` and `percent`, any number can be removed at once"},
      {"deployment.autoscale.scale_down.stabilization", ParameterType::duration, "5min", "0s..1h",
       "The group shrinks only to the highest recommendation within this time"},
      {"deployment.autoscale.scale_down.instances", ParameterType::integer, "none", "1..10000",
       "Largest change within instances_period, in instances"},
      {"deployment.autoscale.scale_down.instances_period", ParameterType::duration, kPolicyPeriod, "1ms..30min",
       "Period of the limit `instances`"},
      {"deployment.autoscale.scale_down.percent", ParameterType::ratio, "none", "1%..100000%",
       "Largest change within percent_period, relative to the instances at its start"},
      {"deployment.autoscale.scale_down.percent_period", ParameterType::duration, kPolicyPeriod, "1ms..30min",
       "Period of the limit `percent`"},
      {"deployment.autoscale.scale_down.further_limits", ParameterType::text, "none", "", kFurtherLimitsHelp},
      {"deployment.autoscale.scale_down.select", ParameterType::choice, "max", "max|min|disabled",
       "Applies the limit that allows the larger change or the smaller one, or allows no change"},
  };
  return kRows;
}

AutoscaleSettings read_autoscale_settings(const ParameterValues& values) {
  const bool has_window = values.has("deployment.autoscale.metric_window");
  const bool has_age = values.has("deployment.autoscale.metric_age");
  const std::vector<ScalingTarget> targets = read_scaling_targets(values);
  const Duration period = values.duration("deployment.autoscale.period");
  return {
      .min = static_cast<int>(values.integer("deployment.autoscale.min")),
      .max = static_cast<int>(values.integer("deployment.autoscale.max")),
      .targets = targets,
      .tolerance = values.number("deployment.autoscale.tolerance"),
      .period = period,
      .metric_window = values.duration(autoscale_path(has_window ? "metric_window" : "period")),
      .metric_age = has_age ? values.duration("deployment.autoscale.metric_age") : usual_metric_age(targets, period),
      .is_lag_current = !has_age,
      .up = read_scaling_rules(values, "scale_up"),
      .down = read_scaling_rules(values, "scale_down"),
      .has_behavior = values.has("deployment.autoscale.scale_up") || values.has("deployment.autoscale.scale_down")};
}

// A group that shares the application's process is part of the application's figures.
std::vector<const GroupSpec*> measured_groups(const GroupSpec& group, ScalingTarget::Metric metric) {
  const std::string path = measured_path(metric);
  const bool is_resource = metric == ScalingTarget::Metric::cpu || metric == ScalingTarget::Metric::memory;
  if (!is_resource || group.values.word(path) == kItself) return {&group};
  const auto is_named = [&](const GroupSpec& one) {
    return group.values.word(path) == kWholePod || group.values.word(path) == one.name;
  };
  std::vector<const GroupSpec*> measured;
  if (is_named(group)) measured.push_back(&group);
  for (const GroupSpec& other : system_of(group.values).groups())
    if (other.beside == group.name && is_named(other) && is_supervised(other.values) &&
        !other.values.boolean("deployment.same_process"))
      measured.push_back(&other);
  return measured;
}

std::int64_t requested_amount(const ParameterValues& values, ScalingTarget::Metric metric) {
  const ResourceSpec spec = resource_spec(values);
  return metric == ScalingTarget::Metric::cpu ? std::llround(1000 * spec.cpu_request) : spec.memory_request;
}

std::string autoscale_misfit(const GroupSpec& group) {
  const ParameterValues& values = group.values;
  if (!is_autoscaled(values)) return {};
  const AutoscaleSettings autoscale = read_autoscale_settings(values);
  if (autoscale.min > autoscale.max)
    return fmt::format("deployment.autoscale.min: must not exceed max, which is {}", autoscale.max);
  bool has_mean = false;
  for (const ScalingTarget& target : autoscale.targets) {
    if (const char* text = scaling_target_misfit(group, target)) return fmt::format("deployment.autoscale{}", text);
    has_mean =
        has_mean || target.metric == ScalingTarget::Metric::cpu || target.metric == ScalingTarget::Metric::workers;
  }
  if (!has_mean && values.has("deployment.autoscale.metric_window"))
    return "deployment.autoscale.metric_window: only the targets `cpu` and `workers` are averaged; remove it";
  for (const char* limits : {"scale_up.further_limits", "scale_down.further_limits"})
    if (!read_further_limits(values.word(autoscale_path(limits))))
      return autoscale_path(limits) +
             ": expected limits such as '10 per 1min, 200% per 5min', with periods up to 30min";
  for (const char* limit : {"scale_up.instances", "scale_up.percent", "scale_down.instances", "scale_down.percent"})
    if (const std::string path = autoscale_path(limit);
        !values.has(path) && values.text(path + "_period") != kPolicyPeriod)
      return fmt::format("{}_period: also set {}", path, limit);
  return {};
}

}  // namespace orrery::deployment
