#include "scenario/system/spares.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/deployment/deployment_settings.h"
#include "parts/deployment/rollout_settings.h"
#include "patterns/size_limits.h"
#include "scenario/checks/totals.h"
#include "scenario/language/settings.h"

namespace orrery {
namespace {

constexpr std::string_view kMaxSurge = "deployment.rolling_update.max_surge";

// A group and the groups beside it. They grow together.
using Pod = SystemGraph::Groups;

// Programs and these balancers find an instance by its position, not in the list of ready instances.
std::string positional_call(const Pod& pod, const SystemGraph& graph) {
  for (const GroupSpec& caller : graph.groups())
    for (const Link& link : caller.links) {
      if (link.call == nullptr) continue;
      const std::string_view balance = link.call->policies.form("balance").name;
      const bool is_from = std::ranges::count(pod, link.from) > 0, is_to = std::ranges::count(pod, link.to) > 0;
      if (is_to && caller.kind->make_host != nullptr)
        return fmt::format("the program '{}' calls the instances of '{}' by name", caller.name, link.to->name);
      if ((balance == "own" && is_from != is_to) || (balance == "leader" && is_to))
        return fmt::format("'{}' calls '{}' with balance: {}", caller.name, link.to->name, balance);
    }
  return {};
}

// Why the number of instances is fixed; empty if it is not.
std::string obstacle_to_growth(const Pod& pod, const SystemGraph& graph) {
  for (const GroupSpec* member : pod)
    if (!has_interchangeable_instances(*member))
      return fmt::format("each instance of '{}' (kind {}) has {} of its own", member->name, member->kind->name,
                         member->kind->store ? "data" : "an identity");
  return positional_call(pod, graph);
}

// A terminating instance does not count against max_surge, so all old instances can exist next to all new ones.
int spares_needed(const Group& group) {
  if (deployment::is_stateful_set(group.values) && !group.values.has("deployment.autoscale")) return 0;
  std::int64_t most = group.count;
  if (group.values.has("deployment.autoscale")) most = std::max(most, group.values.integer("deployment.autoscale.max"));
  return static_cast<int>(2 * most) - group.count;
}

void refuse_growth(LoadContext& load, const YamlNode& written, const Group& group, const std::string& obstacle) {
  const auto refuse = [&](const YamlNode* setting, std::string_view verb) {
    if (setting == nullptr) return;
    load.reporter.error(setting->place, fmt::format("group '{}' cannot {}: {}", group.name, verb, obstacle),
                        "only a group of interchangeable instances can grow, such as a service without `data`, a proxy "
                        "or a consumer; others are replaced in place");
  };
  if (group.values.has("deployment.autoscale")) refuse(node_at_keys(written, {"deployment", "autoscale"}), "autoscale");
  if (group.values.count_of(kMaxSurge, 1, ParameterValues::Rounding::up) > 0)
    refuse(node_at_keys(written, {"deployment", "rolling_update", "max_surge"}), "surge");
  const deployment::RolloutBounds bounds = deployment::rollout_bounds(group.values, group.count);
  if (bounds.available_min != group.count - 1)
    refuse(node_at_keys(written, {"deployment", "rolling_update", "max_unavailable"}),
           "have a max_unavailable other than 1");
}

void check_pod_member(LoadContext& load, const YamlNode& written, const Group& group, const SystemGraph& graph) {
  const GroupSpec* leader = graph.find(group.beside);
  if (leader != nullptr && deployment::is_supervised(leader->values)) {
    if (group.values.has("deployment.rolling_update"))
      load.reporter.error(node_at_keys(written, {"deployment", "rolling_update"})->place,
                          fmt::format("group '{}' is replaced together with '{}': move 'rolling_update' there",
                                      group.name, group.beside));
    return;
  }
  const bool is_native = group.values.word("deployment.sidecar") == "native";
  if (!is_native && !group.values.boolean("deployment.same_process")) return;
  const char* key = is_native ? "sidecar" : "same_process";
  load.reporter.error(
      node_at_keys(written, {"deployment", key})->place,
      fmt::format("group '{}': '{}' needs `beside` with a group that has a `deployment`", group.name, key));
}

}  // namespace

void add_spares(LoadContext& load, const std::vector<const YamlEntry*>& entries, const SystemGraph& graph,
                ReadSystem& system) {
  std::int64_t nodes = index(graph.groups().back().nodes.back()) + 1;
  for (std::size_t at = 0; at < system.groups.size(); ++at) {
    const Group& group = system.groups[at].group;
    if (!deployment::is_supervised(group.values)) continue;
    check_pod_member(load, entries[at]->value, group, graph);
    Pod pod{&graph.groups()[at]};
    for (const ReadGroup& other : system.groups)
      if (other.group.beside == group.name) pod.push_back(graph.find(other.group.name));
    const std::string obstacle = group.beside.empty()
                                     ? obstacle_to_growth(pod, graph)
                                     : fmt::format("it has one instance beside each instance of '{}'", group.beside);
    if (!obstacle.empty()) {
      refuse_growth(load, entries[at]->value, group, obstacle);
      continue;
    }
    const int spares = spares_needed(group);
    nodes += spares * std::ssize(pod);
    if (nodes > kNodesMax)
      return load.reporter.error(
          system.groups[at].place,
          fmt::format("with room for the new instances of '{}', the scenario has {} nodes; the limit is {}", group.name,
                      nodes, kNodesMax));
    for (const GroupSpec* member : pod) {
      const auto position = static_cast<std::size_t>(member - graph.groups().data());
      system.groups[position].group.spares = system.known[position].spares = spares;
    }
  }
}

}  // namespace orrery
