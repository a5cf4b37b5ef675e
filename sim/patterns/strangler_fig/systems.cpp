#include "patterns/strangler_fig/systems.h"

#include <algorithm>

#include <fmt/format.h>

#include "kit/node_kind.h"
#include "services/data/log_capture.h"
#include "services/data/machines.h"
#include "services/server/call_plan.h"

namespace orrery::strangler {

namespace {

std::vector<Name> operations_of(const GroupSpec& group) {
  return group.kind->answers ? group.kind->answers(group.values) : std::vector<Name>();
}

bool is_service(const GroupSpec& group) { return group.kind->name == "service"; }

void explore(const SystemGraph& system, const Call& call, std::int64_t services, SystemBehind& behind) {
  const GroupSpec* group = system.find(call.target);
  if (group == nullptr || group->kind->is_broker || !operation_of(call).empty()) return;
  if (group->kind->is_read_replica) {
    behind.has_stale_reads = true;
    return;
  }
  const std::size_t known = behind.stores.size();
  if (operations_of(*group).empty()) {
    for (const Call& next : group->values.calls())
      explore(system, next, services + (is_service(*group) ? 1 : 0), behind);
  } else if (std::ranges::count(behind.stores, group) == 0) {
    behind.stores.push_back(group);
    behind.services = services;
    if (has_replication_slots(*group) && group->values.word("reads") == "any") behind.has_stale_reads = true;
  }
  if (behind.stores.size() > known && (call.policies.has("cache") || call.policies.has("fallback")))
    behind.has_stale_reads = true;
}

std::string_view data_of(const GroupSpec& store) {
  const std::vector<Name> operations = operations_of(store);
  if (std::ranges::count(operations, accounts::kDeposit) > 0) return "accounts";
  return std::ranges::count(operations, orders::kPlace) > 0 ? "orders" : "key-value";
}

// The group of shards that the call reaches without passing a router; nullptr if there is none.
const GroupSpec* unrouted_shards(const SystemGraph& system, const Call& call) {
  const GroupSpec* group = system.find(call.target);
  if (group == nullptr) return nullptr;
  const bool is_store = !operations_of(*group).empty();
  if (group->values.has("directory")) return is_store ? group : nullptr;
  if (is_store) return nullptr;
  for (const Call& next : group->values.calls())
    if (const GroupSpec* shards = unrouted_shards(system, next)) return shards;
  return nullptr;
}

// Each call must lead to one key-value store, and no two calls to the same.
std::string stores_misfit(const GroupSpec& group, const std::vector<SystemBehind>& systems) {
  for (std::size_t i = 0; i < systems.size(); ++i) {
    const std::string& target = group.values.calls()[i].target;
    const SystemGraph::Groups& stores = systems[i].stores;
    if (stores.empty()) return fmt::format("calls: '{}' holds no data: give it `data`, or let it call a store", target);
    if (stores.size() > 1)
      return fmt::format("calls: '{}' leads to two stores, '{}' and '{}': each system must keep its data in one",
                         target, stores[0]->name, stores[1]->name);
    if (data_of(*stores[0]) != "key-value")
      return fmt::format(
          "calls: only key-value data can be copied, but '{}' holds {}: let both systems share one store instead",
          stores[0]->name, data_of(*stores[0]));
    if (is_service(*stores[0]) && stores[0]->nodes.size() > 1)
      return fmt::format("calls: each instance of '{}' has separate data: use one instance, or shards",
                         stores[0]->name);
    if (i > 0 && stores == systems[0].stores)
      return fmt::format("calls: both systems keep their data in '{}', so there is nothing to copy: remove this group",
                         stores[0]->name);
    for (std::size_t other = 1; other < i; ++other)
      if (stores == systems[other].stores)
        return fmt::format("calls: two routes keep their data in '{}': give each route its own store", stores[0]->name);
  }
  return {};
}

}  // namespace

std::vector<SystemBehind> systems_behind(const ParameterValues& caller) {
  std::vector<SystemBehind> systems;
  for (const Call& call : caller.calls()) explore(system_of(caller), call, 0, systems.emplace_back());
  return systems;
}

EffectsBehind effects_behind(const ParameterValues& facade) {
  constexpr std::size_t kPathsMax = 1000;  // paths multiply where calls part and meet again
  using Path = std::pair<const GroupSpec*, std::vector<std::int64_t>>;
  std::vector<Path> paths;
  const auto add = [&](const Call& call, std::vector<std::int64_t> numbers) {
    const Path path{system_of(facade).find(call.target), std::move(numbers)};
    if (path.first != nullptr && paths.size() < kPathsMax && std::ranges::count(paths, path) == 0)
      paths.push_back(path);
  };
  for (const Call& call : facade.calls()) add(call, {});
  EffectsBehind effects;
  std::size_t next = 0;
  while (next < paths.size()) {
    const auto [group, numbers] = paths[next++];
    if (!is_service(*group)) {
      for (const Call& call : group->values.calls()) add(call, numbers);
      continue;
    }
    if (group->values.boolean("effects")) {
      effects.derivations.emplace(group->nodes.front(), numbers);
      for (const NodeId node : group->nodes) effects.groups.emplace(node, group->nodes.front());
    }
    // Of a call that is made several times, the first shows the effect.
    std::set<std::size_t> called;
    for (const CallPlan::Step& step : CallPlan(group->values).steps) {
      if (!called.insert(step.caller).second) continue;
      std::vector<std::int64_t> derived = numbers;
      derived.push_back(step.number);
      add(group->values.calls()[step.caller], std::move(derived));
    }
  }
  return effects;
}

SystemGraph::Groups facades_of(const GroupSpec& capture) {
  const SystemGraph& system = system_of(capture.values);
  SystemGraph::Groups facades;
  for (const GroupSpec& group : system.groups())
    if (system.linked(group.values, "captures") == &capture) facades.push_back(&group);
  return facades;
}

bool migrates_through_calls(const GroupSpec* capture) {
  if (capture == nullptr) return false;
  const auto calls_others = [&](const GroupSpec* caller) {
    return std::ranges::any_of(caller->values.calls(), [&](const Call& call) {
      const GroupSpec& target = *system_of(capture->values).find(call.target);
      // A bulk copy bypasses the change feed, which the consumers of a new service must see in full.
      const bool is_followed =
          &call != caller->values.calls().data() && !system_of(capture->values).consumers_of(target).empty();
      return !is_service(target) || target.values.word("data") != "key-value" || is_followed;
    });
  };
  return calls_others(capture) || std::ranges::any_of(facades_of(*capture), calls_others);
}

std::string facade_misfit(const GroupSpec& facade) {
  const std::vector<SystemBehind> routed = systems_behind(facade.values);
  if (facade.values.word("dual_writes") != "none")
    for (std::size_t i = 1; i < routed.size(); ++i)
      for (const GroupSpec* store : routed[i].stores)
        if (std::ranges::count(routed[0].stores, store) > 0)
          return fmt::format("dual_writes would apply each write twice to '{}', which both systems share: remove it",
                             store->name);
  const GroupSpec* capture = system_of(facade.values).linked(facade.values, "captures");
  if (capture == nullptr) return {};
  const auto is_same = [](const SystemBehind& a, const SystemBehind& b) {
    return a.stores == b.stores && a.services == b.services;
  };
  if (!std::ranges::equal(routed, systems_behind(capture->values), is_same))
    return fmt::format("captures: '{}' must call the same systems as this facade, in the same order", capture->name);
  return {};
}

std::string capture_misfit(const GroupSpec& capture) {
  const std::vector<SystemBehind> systems = systems_behind(capture.values);
  if (std::string reason = stores_misfit(capture, systems); !reason.empty()) return reason;
  for (const SystemBehind& system : systems) {
    const GroupSpec& store = *system.stores[0];
    if (store.kind->make_reader == nullptr)
      return fmt::format(
          "calls: '{}' (kind {}) has no change feed to capture: use a service with `data`, a database, Raft or shards",
          store.name, store.kind->name);
  }
  for (const Call& call : capture.values.calls())
    if (const GroupSpec* shards = unrouted_shards(system_of(capture.values), call))
      return fmt::format("calls: a cutover must fence every shard of '{}': call them through a shard-router",
                         shards->name);
  const auto has_slots = [](const SystemBehind& system) { return has_replication_slots(*system.stores[0]); };
  if (capture.values.word("on_lost_position") != "snapshot" && std::ranges::none_of(systems, has_slots))
    return "on_lost_position: only a group of kind database can lose the position; remove the setting";
  return {};
}

std::string reconciler_misfit(const GroupSpec& reconciler) {
  return stores_misfit(reconciler, systems_behind(reconciler.values));
}

}  // namespace orrery::strangler
