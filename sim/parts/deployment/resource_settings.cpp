#include "parts/deployment/resource_settings.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/deployment/deployment_settings.h"

namespace orrery::deployment {

namespace {

// `reason` after the first of the settings that differs from its default; empty if none does.
std::string refuse_resources(const ParameterValues& values, std::initializer_list<std::string_view> keys,
                             std::string_view reason) {
  for (const std::string_view key : keys) {
    const std::string path = fmt::format("deployment.{}", key);
    if (values.has(path) && values.text(path) != values.declared().find(path)->default_text)
      return fmt::format("{}: {}", path, reason);
  }
  return {};
}

bool joins_a_process(const GroupSpec& group) {
  return is_supervised(group.values) && group.values.boolean("deployment.same_process");
}

}  // namespace

std::span<const Parameter> resource_settings() {
  static constexpr Parameter kRows[] = {
      {"deployment.resources", ParameterType::section, "none", "", "Processors and memory of each instance"},
      {"deployment.resources.cores", ParameterType::integer, "none", "1..1024",
       "Number of cores that the work of an instance shares equally. If unset, each request has a core of its own"},
      {"deployment.resources.cpu_share", ParameterType::percent, "100%", "",
       "Part of the service time that needs a processor. The rest is a wait, such as for a disk"},
      {"deployment.resources.cpu_period", ParameterType::duration, "100ms", "1ms..1s",
       "Period in which the CPU limit is enforced"},
      {"deployment.resources.start_cpu", ParameterType::duration, "0s", "0s..1h",
       "CPU time that a new or restarted process needs before it accepts connections. With few cores or a low limit, "
       "that can take longer than start_time"},
      {"deployment.resources.requests.cpu", ParameterType::cores, "none", "1m..1024",
       "CPU use that the autoscaler counts as 100%. If unset, the limit"},
      {"deployment.resources.requests.memory", ParameterType::memory, "none", "1Ki..64Ti",
       "Memory use that the autoscaler counts as 100%. If unset, the limit"},
      {"deployment.resources.limits.cpu", ParameterType::cores, "none", "1m..1024",
       "CPU quota, in cores. An instance that has used it up stands still until the next period"},
      {"deployment.resources.limits.memory", ParameterType::memory, "none", "1Ki..64Ti",
       "An instance that uses more memory is killed, and then restarted. `deployment.memory` says what it uses"},
      {"deployment.memory", ParameterType::section, "none", "", "Memory that an instance uses"},
      {"deployment.memory.base", ParameterType::memory, "0", "0..64Ti", "Memory of an idle process"},
      {"deployment.memory.per_request", ParameterType::memory, "0", "0..64Gi",
       "Memory that each queued or running request holds, and each event that a consumer has received and not "
       "finished"},
      {"deployment.memory.leak", ParameterType::memory, "0", "0..64Gi",
       "Memory that stays in use after each request or event, until the process ends"},
  };
  return kRows;
}

ResourceSpec resource_spec(const ParameterValues& values) {
  if (!is_supervised(values)) return {};
  const auto cores = [&](std::string_view path, double unset) {
    return values.has(path) ? values.number(path) : unset;
  };
  const auto bytes = [&](std::string_view path, std::int64_t unset) {
    return values.has(path) ? static_cast<std::int64_t>(values.size(path)) : unset;
  };
  ResourceSpec spec;
  if (values.has("deployment.resources.cores")) spec.cores = values.integer("deployment.resources.cores");
  spec.cpu_share = values.number("deployment.resources.cpu_share");
  spec.cpu_period = values.duration("deployment.resources.cpu_period");
  spec.start_cpu = values.duration("deployment.resources.start_cpu");
  spec.cpu_limit = cores("deployment.resources.limits.cpu", 0);
  spec.cpu_request = cores("deployment.resources.requests.cpu", spec.cpu_limit);
  spec.memory_limit = bytes("deployment.resources.limits.memory", 0);
  spec.memory_request = bytes("deployment.resources.requests.memory", spec.memory_limit);
  spec.base_memory = bytes("deployment.memory.base", 0);
  spec.memory_per_request = bytes("deployment.memory.per_request", 0);
  spec.leak_per_request = bytes("deployment.memory.leak", 0);
  return spec;
}

std::string resource_misfit(const GroupSpec& group) {
  const ParameterValues& values = group.values;
  const NodeKind& kind = *group.kind;
  const ResourceSpec spec = resource_spec(values);
  if (spec.cpu_limit > 0 && spec.cpu_request > spec.cpu_limit)
    return "deployment.resources.requests.cpu: must not exceed the limit";
  if (spec.memory_limit > 0 && spec.memory_request > spec.memory_limit)
    return "deployment.resources.requests.memory: must not exceed the limit";
  std::string text;
  if (joins_a_process(group))
    text = refuse_resources(values,
                            {"resources.cores", "resources.cpu_period", "resources.start_cpu", "resources.requests.cpu",
                             "resources.requests.memory", "resources.limits.cpu", "resources.limits.memory"},
                            "it applies to the whole process, so set it in the group that `beside` names");
  const bool may_compute = kind.uses.service_time || spec.start_cpu > Duration() ||
                           std::ranges::any_of(system_of(values).groups(), joins_a_process);
  if (text.empty() && !may_compute)
    text = refuse_resources(values, {"resources.cores", "resources.cpu_share", "resources.limits.cpu"},
                            "this kind has no service time, so it uses no CPU; remove the setting");
  const bool holds_work = kind.server || (kind.consumer && kind.consumer->effect != ConsumerRole::Effect::none);
  if (text.empty() && !holds_work)
    text = refuse_resources(values, {"memory.per_request", "memory.leak"},
                            "this kind holds no requests or events; remove the setting");
  return text;
}

}  // namespace orrery::deployment
