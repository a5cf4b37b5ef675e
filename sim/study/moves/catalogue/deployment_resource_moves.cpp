// The moves that change the limits of a supervised group, and its autoscaler.
#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "engine/faults/fault.h"
#include "parts/deployment/autoscale_settings.h"
#include "parts/deployment/deployment_settings.h"
#include "parts/deployment/resource_settings.h"
#include "patterns/size_limits.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/language/settings.h"
#include "study/moves/instances.h"

namespace orrery::moves {

namespace {

constexpr std::string_view kCpuLimitKey = "deployment.resources.limits.cpu",
                           kMemoryLimitKey = "deployment.resources.limits.memory";

// An unset request equals the limit. An autoscaler's target is relative to it, so it must stay as it was.
void keep_request(Draft& draft, const GroupSpec& group, const std::string& resource) {
  const std::string request = "deployment.resources.requests." + resource;
  if (group.values.has("deployment.autoscale") && !group.values.has(request))
    draft.set(group, request, std::string(group.values.text("deployment.resources.limits." + resource)));
}

std::vector<Change> cpu_limit_changes(const Site& site) {
  const GroupSpec& group = site.group;
  if (!group.values.has(kCpuLimitKey)) return {};
  const std::int64_t millicores = std::llround(4000 * group.values.number(kCpuLimitKey));
  const std::string limit = millicores % 1000 == 0 ? std::to_string(millicores / 1000) : fmt::format("{}m", millicores);
  Draft draft(site);
  draft.set(group, kCpuLimitKey, limit);
  keep_request(draft, group, "cpu");
  return draft.offer(fmt::format("a CPU limit of {} instead of {}", limit, group.values.text(kCpuLimitKey)));
}

std::vector<Change> memory_limit_changes(const Site& site) {
  const GroupSpec& group = site.group;
  if (!group.values.has(kMemoryLimitKey)) return {};
  constexpr std::int64_t kMebibyte = 1 << 20;
  const ResourceSpec spec = deployment::resource_spec(group.values);
  const std::int64_t mebibytes = (4 * std::max(spec.memory_limit, spec.base_memory) + kMebibyte - 1) / kMebibyte;
  const std::string limit =
      mebibytes % 1024 == 0 ? fmt::format("{}Gi", mebibytes / 1024) : fmt::format("{}Mi", mebibytes);
  Draft draft(site);
  draft.set(group, kMemoryLimitKey, limit);
  keep_request(draft, group, "memory");
  return draft.offer(fmt::format("a memory limit of {} instead of {}", limit, group.values.text(kMemoryLimitKey)));
}

std::vector<Change> memory_queue_changes(const Site& site) {
  const ParameterValues& values = site.group.values;
  if (!values.has(kMemoryLimitKey) || values.declared().find("queue.limit") == nullptr) return {};
  const ResourceSpec spec = deployment::resource_spec(values);
  if (spec.memory_per_request == 0) return {};
  // A tenth of the free memory is left for leaks.
  const std::int64_t room = (spec.memory_limit - spec.base_memory) / spec.memory_per_request * 9 / 10;
  if (room < 2) return {};
  const std::int64_t workers = values.integer("workers") < room ? values.integer("workers") : room / 2;
  const std::int64_t limit = rounded_down(static_cast<double>(room - workers));
  Draft draft(site);
  if (!values.has("queue.limit") || values.integer("queue.limit") > room - workers) {
    draft.set(site.group, "queue.limit", std::to_string(limit));
    draft.mention(fmt::format("a queue limit of {}", limit));
  }
  if (workers < values.integer("workers")) {
    draft.set(site.group, "workers", std::to_string(workers));
    draft.mention(fmt::format("{} workers", workers));
  }
  return draft.offer("only as many requests as fit the memory");
}

// Empty if the group has nothing to measure.
std::string autoscale_target(const Site& site) {
  const GroupSpec& group = site.group;
  if (effect_of(*group.kind) == ConsumerRole::Effect::calls && !group.values.has("election"))
    return fmt::format("lag: {}", rounded_up(figures_at(site, group).rate / static_cast<double>(group.count())));
  if (deployment::is_supervised(group.values) && deployment::resource_spec(group.values).cpu_request > 0)
    return "cpu: 50%";
  return has_worker_limit(group) ? "workers: 50%" : "";
}

// Whether the group would get spare nodes with a `deployment`. Sidecars and positional callers fix its size.
bool could_grow(const GroupSpec& group) {
  const auto fixes_size = [&](const GroupSpec& other) {
    return other.beside == group.name || std::ranges::any_of(other.links, [&](const Link& link) {
             if (link.call == nullptr || (link.to != &group && link.from != &group)) return false;
             const std::string_view balance = link.call->policies.form("balance").name;
             return balance == "own" ||
                    (link.to == &group && (balance == "leader" || other.kind->make_host != nullptr));
           });
  };
  return group.values.declared().find("deployment") != nullptr && has_interchangeable_instances(group) &&
         std::ranges::none_of(system_of(group.values).groups(), fixes_size);
}

// The first decision comes after 30 s, and the start takes 10 s. A supervisor would also change a rolling restart.
bool suits_new_autoscaler(const YamlNode& root) {
  const auto restarts = [](const YamlNode* fault) { return fault->find(kRollingRestartVerb.text()) != nullptr; };
  return read_duration(text_at(root, "run_for")).value_or(Duration()) > Duration::seconds(40) &&
         std::ranges::none_of(items_at(root, "faults"), restarts);
}

std::vector<Change> autoscale_changes(const Site& site) {
  const GroupSpec& group = site.group;
  const bool is_supervised = deployment::is_supervised(group.values);
  if (!(is_supervised ? group.spares > 0 : could_grow(group) && suits_new_autoscaler(site.root)) ||
      group.values.has("deployment.autoscale") || node_at_keys(site.root, {"system", group.name, "beside"}) != nullptr)
    return {};
  const std::string target = autoscale_target(site);
  if (target.empty() ||
      !read_parameter(*group.values.declared().find("deployment.autoscale.max"), std::to_string(4 * group.count())))
    return {};
  Draft draft(site);
  const std::string autoscale = fmt::format("{{ min: {}, max: {}, {} }}", group.count(), 4 * group.count(), target);
  if (is_supervised) {
    draft.set(group, "deployment.autoscale", autoscale);
  } else {
    // The scenario does not say how long a start takes, and an instant one would flatter the autoscaler.
    draft.set(group, "deployment",
              fmt::format("{{ start_time: 10s, pre_stop: 2s, readiness_probe: {{ period: 1s{} }}, autoscale: {} }}",
                          group.kind->server ? ", queued: false" : "", autoscale));
    draft.mention("a deployment that assumes a start time of 10 s");
  }
  return draft.offer(
      fmt::format("an autoscaler for {} to {} instances ({})", group.count(), 4 * group.count(), target));
}

// Half the target means twice the instances, which the autoscaler would have started before the run.
std::vector<Change> headroom_changes(const Site& site) {
  using deployment::ScalingTarget;
  const GroupSpec& group = site.group;
  if (!deployment::is_autoscaled(group.values)) return {};
  const deployment::AutoscaleSettings now = deployment::read_autoscale_settings(group.values);
  Draft draft(site);
  for (const auto& [metric, value, is_absolute] : now.targets) {
    if (metric == ScalingTarget::Metric::cpu)
      draft.set(group, is_absolute ? "deployment.autoscale.cpu_per_instance" : "deployment.autoscale.cpu",
                fmt::format("{}{}", value / 2, is_absolute ? "m" : "%"));
    if (metric == ScalingTarget::Metric::memory)
      draft.set(group, is_absolute ? "deployment.autoscale.memory_per_instance" : "deployment.autoscale.memory",
                fmt::format("{}{}", value / 2, is_absolute ? "" : "%"));
    if (metric == ScalingTarget::Metric::lag) draft.set(group, "deployment.autoscale.lag", std::to_string(value / 2));
    if (metric == ScalingTarget::Metric::workers)
      draft.set(group, "deployment.autoscale.workers",
                fmt::format("{}%", std::llround(50 * static_cast<double>(value) / ScalingTarget::kAllWorkers)));
  }
  const std::int64_t count = 2 * static_cast<std::int64_t>(group.count());
  if (draft.is_empty() || !set_count(draft, site, group, count)) return {};
  return draft.offer(fmt::format("half the autoscaler's target{} and at least {} instances",
                                 now.targets.size() > 1 ? "s" : "", count));
}

std::vector<Change> with_autoscale_max(const Site& site, std::int64_t most) {
  Draft draft(site);
  draft.set(site.group, "deployment.autoscale.max", std::to_string(most));
  return draft.offer(fmt::format("at most {} instance{} instead of {}", most, most == 1 ? "" : "s",
                                 site.group.values.integer("deployment.autoscale.max")));
}

std::vector<Change> autoscale_cap_changes(const Site& site) {
  const ParameterValues& values = site.group.values;
  if (!values.has("deployment.autoscale") || values.calls().empty()) return {};
  const std::int64_t least =
      std::max(values.integer("deployment.autoscale.min"), static_cast<std::int64_t>(site.group.count()));
  std::vector<Change> changes;
  for (const std::int64_t most : std::set{least, least * 3 / 2, least * 2})
    if (most < values.integer("deployment.autoscale.max")) changes = either(changes, with_autoscale_max(site, most));
  return changes;
}

std::vector<Change> autoscale_max_changes(const Site& site) {
  if (!site.group.values.has("deployment.autoscale")) return {};
  return with_autoscale_max(site, 3 * site.group.values.integer("deployment.autoscale.max"));
}

}  // namespace

std::vector<Move> resource_moves() {
  using enum Sign;
  return {{.id = "memory-queue",
           .name = "Queue that fits the memory",
           .purpose = "Reject before memory runs out",
           .place = Move::Place::group,
           .signs = {at_limit},
           .needs = "a queue whose requests can exceed the memory limit",
           .drawback = "requests are rejected while the queue is full",
           .lesson = "deployment/memory-crash-loop",
           .changes = memory_queue_changes},
          {.id = "cpu-limit",
           .name = "Higher CPU limit",
           .purpose = "Allow bursts",
           .type = Move::Type::setting,
           .place = Move::Place::group,
           .signs = {at_limit},
           .needs = "a CPU limit",
           .drawback = "the machine must have that CPU to spare",
           .lesson = "deployment/throttled-tail",
           .changes = cpu_limit_changes},
          {.id = "memory-limit",
           .name = "Higher memory limit",
           .purpose = "Hold more requests",
           .type = Move::Type::capacity,
           .place = Move::Place::group,
           .signs = {at_limit},
           .needs = "a memory limit",
           .drawback = "it needs larger machines, and only postpones a leak",
           .lesson = "deployment/memory-crash-loop",
           .changes = memory_limit_changes},
          {.id = "autoscale",
           .name = "Autoscaler",
           .purpose = "Follow the load",
           .type = Move::Type::capacity,
           .place = Move::Place::group,
           .signs = {overloaded, behind},
           .needs = "a group of interchangeable instances without one, and a run of over 40 s",
           .drawback = "new instances come late, and pass more load on",
           .lesson = "deployment/late-autoscaler",
           .changes = autoscale_changes},
          {.id = "headroom",
           .name = "Headroom",
           .purpose = "Scale up earlier",
           .type = Move::Type::capacity,
           .place = Move::Place::group,
           .signs = {misscaled},
           .needs = "an autoscaler",
           .drawback = "more instances are idle",
           .lesson = "deployment/late-autoscaler",
           .changes = headroom_changes},
          {.id = "autoscale-cap",
           .name = "Autoscaler cap",
           .purpose = "Protect the dependency",
           .type = Move::Type::setting,
           .place = Move::Place::group,
           .signs = {misscaled},
           .needs = "an autoscaled group that calls another",
           .drawback = "the excess load waits or is rejected",
           .lesson = "deployment/autoscaled-database",
           .changes = autoscale_cap_changes},
          {.id = "autoscale-max",
           .name = "Higher autoscaler maximum",
           .purpose = "Scale further",
           .type = Move::Type::capacity,
           .place = Move::Place::group,
           .signs = {misscaled},
           .needs = "an autoscaler",
           .drawback = "it needs more machines, and passes more load on",
           .lesson = "deployment/late-autoscaler",
           .changes = autoscale_max_changes}};
}

}  // namespace orrery::moves
