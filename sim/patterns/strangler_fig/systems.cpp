#include "patterns/strangler_fig/systems.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/data/log_capture.h"
#include "parts/data/machines.h"
#include "parts/events/event_domain.h"
#include "parts/kit/call_cycles.h"
#include "parts/kit/carried.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/store_operations.h"
#include "parts/server/call_plan.h"

namespace orrery::strangler {

namespace {

bool is_service(const GroupSpec& group) { return group.kind->name == "service"; }

SystemBehind system_behind(const Link& call) {
  SystemBehind behind;
  if (!operation_of(*call.call).empty()) return behind;
  for (const Reach& reach : call.to->reach) {
    if (!reach.is_forwarded) continue;
    if (reach.group->kind->store && serves_copies(*reach.group)) behind.has_stale_reads = true;
    if (!executes_operations(*reach.group)) continue;
    const GroupSpec* log = reach.group->linked(LinkType::stores_in);
    if (const GroupSpec* store = log != nullptr ? log : reach.group; std::ranges::count(behind.stores, store) == 0)
      behind.stores.push_back(store);
    behind.executor = reach.group;
    behind.services = reach.derivations;
    const Link* stale_at = reach_over(call, *reach.group).stale_at;
    if (stale_at != nullptr && !serves_copies(*stale_at->from)) behind.has_stale_reads = true;
  }
  return behind;
}

// Other stores have the latest schema of orders.
std::int64_t orders_schema(const GroupSpec& executor) {
  return executor.values.has("schema") ? executor.values.integer("schema") : event_domain("orders").schemas;
}

// A copy repeats each command, so it must have the same result on both sides.
std::string rules_misfit(const GroupSpec& legacy, const GroupSpec& other) {
  const std::string_view data = data_of(legacy.values);
  if (data != data_of(other.values))
    return fmt::format("calls: '{}' holds {} data, but '{}' holds {} data: give both the same `data`", legacy.name,
                       data, other.name, data_of(other.values));
  if (initial_value_of(legacy.values) != initial_value_of(other.values))
    return fmt::format(
        "calls: accounts start at {} in '{}' and at {} in '{}': give both the same initial_balance, or remove it and "
        "let the clients deposit",
        initial_value_of(legacy.values), legacy.name, initial_value_of(other.values), other.name);
  if (data == "orders" && orders_schema(legacy) != orders_schema(other))
    return fmt::format(
        "calls: '{}' takes the payment with the order, but the other system does not: give it `schema: 2`",
        orders_schema(legacy) == 1 ? legacy.name : other.name);
  return {};
}

// A group of shards that `caller` forwards to without passing a router; nullptr if there is none.
const GroupSpec* unrouted_shards(const GroupSpec& caller) {
  for (const Reach& reach : caller.reach) {
    if (!reach.is_forwarded || executes_operations(*reach.group) || reach.group->kind->name == "shard-router") continue;
    for (const Link& link : reach.group->links)
      if (link.call != nullptr && replication_of(*link.to->kind) == StoreRole::Replication::sets) return link.to;
  }
  return nullptr;
}

// Each call must lead to one store, and no two calls to the same.
std::string stores_misfit(const GroupSpec& group, const std::vector<SystemBehind>& systems) {
  for (std::size_t i = 0; i < systems.size(); ++i) {
    const std::string& target = group.values.calls()[i].target;
    const SystemGraph::Groups& stores = systems[i].stores;
    if (stores.empty()) return fmt::format("calls: '{}' holds no data: give it `data`, or let it call a store", target);
    if (stores.size() > 1)
      return fmt::format("calls: '{}' leads to two stores, '{}' and '{}': each system must keep its data in one",
                         target, stores[0]->name, stores[1]->name);
    if (is_service(*stores[0]) && stores[0]->nodes.size() > 1)
      return fmt::format("calls: each instance of '{}' has separate data: use one instance, or shards",
                         stores[0]->name);
    if (i > 0 && stores == systems[0].stores)
      return fmt::format("calls: both systems keep their data in '{}', so there is nothing to copy: remove this group",
                         stores[0]->name);
    for (std::size_t other = 1; other < i; ++other)
      if (stores == systems[other].stores)
        return fmt::format("calls: two routes keep their data in '{}': give each route its own store", stores[0]->name);
    if (std::string text = rules_misfit(*systems[0].executor, *systems[i].executor); !text.empty()) return text;
  }
  return {};
}

// Follows a request to the services with effects, and collects the numbers of the steps on each path.
class EffectPaths {
 public:
  explicit EffectPaths(EffectsBehind& effects) : effects_(effects) {}

  void visit(const GroupSpec& group, Name operation, const std::vector<std::int64_t>& numbers) {
    constexpr std::size_t kPathsMax = 1000;  // paths multiply where calls part and meet again
    auto& known = paths_[{&group, operation.id()}];
    if (known.size() == kPathsMax || !known.insert(numbers).second) return;
    if (is_service(group) && group.values.boolean("effects")) {
      effects_.derivations.emplace(group.nodes.front(), numbers);
      for (const NodeId node : group.nodes) effects_.groups.emplace(node, group.nodes.front());
    }
    for (const NestedRequest& request : nested_requests(group, operation)) {
      const auto follow = [&](const steps::Step& step, std::int64_t = 1, bool = true) {
        std::vector<std::int64_t> longer = numbers;
        longer.push_back(step.number);
        if (&group.links[step.call] == request.link) visit(*request.link->to, request.operation, longer);
      };
      if (!is_service(group))
        visit(*request.link->to, request.operation, numbers);
      else if (request.step != nullptr)
        follow(*request.step);
      else
        for (const steps::Handler& handler : short_forms_of_service(group.values))
          steps::for_each_call(handler, follow);
    }
  }

 private:
  EffectsBehind& effects_;
  std::map<std::pair<const GroupSpec*, NameId>, std::set<std::vector<std::int64_t>>> paths_;
};

}  // namespace

bool has_standbys(const GroupSpec& store) { return has_replication_slots(store) && store.nodes.size() > 1; }

std::vector<SystemBehind> systems_behind(const ParameterValues& caller) {
  std::vector<SystemBehind> systems;
  for (const Link& link : spec_of(caller).links)
    if (link.call != nullptr) systems.push_back(system_behind(link));
  systems.resize(caller.calls().size());
  return systems;
}

bool holds_values(const std::vector<SystemBehind>& systems) {
  return std::ranges::all_of(systems, [](const SystemBehind& system) {
    return system.executor == nullptr || data_of(system.executor->values) == "key-value";
  });
}

EffectsBehind effects_behind(const ParameterValues& facade) {
  EffectsBehind effects;
  // The reference makes checkers from values outside a scenario.
  if (facade.group() != nullptr) EffectPaths(effects).visit(spec_of(facade), {}, {});
  return effects;
}

SystemGraph::Groups facades_of(const GroupSpec& capture) {
  return system_of(capture.values).linked_to(capture, LinkType::synced_by);
}

bool migrates_through_calls(const GroupSpec* capture) {
  if (capture == nullptr) return false;
  // A new leader may repeat a backfill, and a bulk copy would then overwrite newer data.
  if (capture->values.has("election")) return true;
  const auto calls_others = [&](const GroupSpec* caller) {
    return std::ranges::any_of(caller->values.calls(), [&](const Call& call) {
      const GroupSpec& target = *system_of(capture->values).find(call.target);
      // A bulk copy bypasses the change feed, which the consumers of a new service must see in full.
      const bool is_followed = &call != caller->values.calls().data() &&
                               !system_of(capture->values).linked_to(target, LinkType::reads).empty();
      return !is_service(target) || target.values.word("data") != "key-value" || is_followed;
    });
  };
  return calls_others(capture) || std::ranges::any_of(facades_of(*capture), calls_others);
}

std::string pacing_misfit(const std::vector<SystemBehind>& systems) {
  if (std::none_of(systems.begin() + 1, systems.end(),
                   [](const SystemBehind& one) { return has_standbys(*one.stores[0]); }))
    return "backfill.max_lag: no new system is a database with standbys; use backfill.pause instead";
  if (const GroupSpec& legacy = *systems[0].stores[0]; !legacy.values.has("data_size"))
    return fmt::format("backfill.max_lag: there are no batches to pace, because '{}' has no data_size", legacy.name);
  return {};
}

std::string facade_misfit(const GroupSpec& facade) {
  const std::vector<SystemBehind> routed = systems_behind(facade.values);
  const auto is_read = [](std::string_view item) { return item == kReads || is_query(Name(item)); };
  for (std::size_t i = 1; i < routed.size(); ++i)
    for (const GroupSpec* store : routed[i].stores)
      if (!std::ranges::all_of(carried_by(facade.values.calls()[i]), is_read) && !routed[0].stores.empty() &&
          std::ranges::count(routed[0].stores, store) == 0)
        return fmt::format(
            "carries: a route would write to '{}', but nothing copies its data from '{}': let both systems use one "
            "store, or route by key and add `captures`",
            store->name, routed[0].stores[0]->name);
  if (facade.values.word("dual_writes") != "none")
    for (std::size_t i = 1; i < routed.size(); ++i)
      for (const GroupSpec* store : routed[i].stores)
        if (std::ranges::count(routed[0].stores, store) > 0)
          return fmt::format("dual_writes would apply each write twice to '{}', which both systems share: remove it",
                             store->name);
  const GroupSpec* capture = facade.linked(LinkType::synced_by);
  if (capture == nullptr) return {};
  const auto is_same = [](const SystemBehind& a, const SystemBehind& b) {
    return a.stores == b.stores && a.services == b.services;
  };
  if (!std::ranges::equal(routed, systems_behind(capture->values), is_same))
    return fmt::format("captures: '{}' must call the same systems as this facade, in the same order", capture->name);
  return {};
}

std::string capture_misfit(const GroupSpec& capture) {
  if (capture.count() > 1 && !capture.values.has("election"))
    return "count: each instance would copy every change; add an `election`, so that only the leader does";
  const std::vector<SystemBehind> systems = systems_behind(capture.values);
  if (std::string reason = stores_misfit(capture, systems); !reason.empty()) return reason;
  for (const SystemBehind& system : systems) {
    const GroupSpec& store = *system.stores[0];
    if (!store.kind->source)
      return fmt::format(
          "calls: '{}' (kind {}) has no change feed to capture: use a service with `data`, a database, an event store, "
          "Raft or shards",
          store.name, store.kind->name);
  }
  if (const GroupSpec* shards = unrouted_shards(capture))
    return fmt::format("calls: a cutover must fence every shard of '{}': call them through a shard-router",
                       shards->name);
  const auto has_slots = [](const SystemBehind& system) { return has_replication_slots(*system.stores[0]); };
  if (capture.values.word("on_lost_position") != "snapshot" && std::ranges::none_of(systems, has_slots))
    return "on_lost_position: only a group of kind database can lose the position; remove the setting";
  if (capture.values.has("backfill.max_lag")) return pacing_misfit(systems);
  return capture.values.word("backfill.throttle") == "adaptive" ? "" : "backfill.throttle: requires backfill.max_lag";
}

std::string migration_misfit(const GroupSpec& migration) {
  const ParameterValues& values = migration.values;
  if (!values.has("cutover_max_backlog") || system_of(values).linked(values, "facades")->values.has("captures"))
    return {};
  return "cutover_max_backlog requires a facade with `captures`: nothing else copies data";
}

std::string reconciler_misfit(const GroupSpec& reconciler) {
  const std::vector<SystemBehind> systems = systems_behind(reconciler.values);
  if (std::string reason = stores_misfit(reconciler, systems); !reason.empty()) return reason;
  if (holds_values(systems) || reconciler.values.word("repair") == "nothing") return {};
  return fmt::format("repair: {} change only through their commands, and cannot be overwritten: set `repair: nothing`",
                     data_of(systems[0].executor->values));
}

}  // namespace orrery::strangler
