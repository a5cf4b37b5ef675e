#include "scenario/checks/group_checks.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/kit/linearizability.h"
#include "parts/kit/no_lost_writes.h"
#include "patterns/registry.h"

namespace orrery {

namespace {

using Checkers = std::vector<std::unique_ptr<Checker>>;

void add_nodes(std::vector<NodeId>& nodes, const GroupSpec& group) {
  if (std::ranges::count(nodes, group.nodes.front()) == 0)
    nodes.insert(nodes.end(), group.nodes.begin(), group.nodes.end());
}

bool has_checker(const Checkers& checkers, const std::string& name) {
  return std::ranges::any_of(checkers, [&](const auto& checker) { return checker->name() == name; });
}

CheckedGroup checked_group(const SystemGraph& system, const GroupSpec& group, const Ways& ways) {
  CheckedGroup checked{group.name, group.nodes, &group.values};
  checked.kind = group.kind;
  checked.has_plain_ways = ways.are_plain();
  for (const Observer& observer : ways.observers) add_nodes(checked.origins, *observer.group);
  for (const GroupSpec* caller : system.linked_to(group, LinkType::calls)) add_nodes(checked.clients, *caller);
  if (routing_of(group) == Routing::own_rule)
    for (const GroupSpec& other : system.groups())
      if (std::ranges::count(group.values.calls(), other.name, &Call::target) > 0) add_nodes(checked.called, other);
  for (const Link& link : group.links)
    if (link.type != LinkType::calls && link.names_group) checked.ties.emplace(link.key, link.to->nodes);
  return checked;
}

// The checkers that the group would have with a direct client, and with key-value data if `as_registers`.
Checkers direct_checkers(const GroupSpec& group, bool as_registers = false) {
  ParameterValues values = group.values;
  if (as_registers && values.has("data") && !values.set("data", "key-value")) return {};
  CheckedGroup direct = checked_group(system_of(values), group, {});
  direct.values = &values;
  direct.origins = {NodeId{0}};
  return group.kind->make_checkers ? group.kind->make_checkers(direct) : Checkers();
}

void add_version_checker(GroupChecks& checks, bool all_reads_may_be_stale = false) {
  std::vector<NodeId> stale_readers;
  for (const Observer& observer : checks.observers)
    if (all_reads_may_be_stale || observer.reads_may_be_stale) add_nodes(stale_readers, *observer.group);
  auto checker = std::make_unique<NoLostWrites>(checks.group.origins, stale_readers);
  if (!has_checker(checks.checkers, checker->name())) checks.checkers.push_back(std::move(checker));
}

}  // namespace

GroupChecks checks_of(const SystemGraph& system, const GroupSpec& group) {
  const Ways ways = group.kind->server ? ways_to(system, group) : Ways();
  GroupChecks checks{checked_group(system, group, ways), ways.observers, {}, {}};
  checks.checkers = make_checkers(*group.kind, checks.group);
  if (group.kind->make_host != nullptr) return checks;  // the scenario chooses its invariants

  const Linearizability strongest({});
  const bool is_store = executes_operations(group);
  const bool is_observed = !ways.observers.empty();
  if (!is_store && routing_of(group) != Routing::own_rule) return checks;
  if (is_observed && has_checker(checks.checkers, strongest.name())) return checks;

  const bool is_linearizable = has_checker(direct_checkers(group, true), strongest.name());
  if (is_store && is_linearizable && is_observed) add_version_checker(checks);
  // A change capture keeps each key's version, so the two stores count as one. A cache may also lie behind the facade.
  const bool joins_stores = group.linked(LinkType::synced_by) != nullptr;
  if (joins_stores && is_observed && ways.hidden_writes.empty()) add_version_checker(checks, true);
  if (!is_linearizable && is_observed && supports(group, client_history::kPut) && is_store)
    checks.omitted.push_back({strongest.name(), strongest.claim(),
                              fmt::format("the replication of {} does not guarantee it", group.name), false});

  std::string reason;
  bool is_promised = false;
  if (ways.split_by != nullptr) {
    // A router that keeps both sides in sync has the invariant itself.
    if (has_checker(direct_checkers(*ways.split_by, true), strongest.name())) return checks;
    reason =
        fmt::format("{} sends some requests past {}, and nothing copies the data", ways.split_by->name, group.name);
  } else if (!ways.stale_reads.empty()) {
    reason = ways.stale_reads;
  } else {
    if (ways.hidden_writes.empty()) return checks;  // no read of a store that nobody writes can be wrong
    // With versions from one store, the version checker covers a history that lacks some writes.
    reason = !is_observed ? ways.hidden_reads : is_store && is_linearizable ? "" : ways.hidden_writes;
    // A read whose result nobody gets needs no guarantee. The ledger accounts for the writes.
    is_promised = is_observed;
  }
  if (reason.empty()) return checks;
  for (const auto& checker : direct_checkers(group)) {
    const bool is_checked = has_checker(checks.checkers, checker->name());
    if (!is_checked || (is_promised && checker->name() == strongest.name()))
      checks.omitted.push_back({checker->name(), checker->claim(), reason, is_promised});
  }
  return checks;
}

}  // namespace orrery
