// The legacy and the new systems as the graph of groups shows them: which store each call leads to, and whether a
// migration can move data between those stores.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "parts/kit/system_graph.h"

namespace orrery::strangler {

// What lies behind one call of a facade, a change capture or a reconciler.
struct SystemBehind {
  SystemGraph::Groups stores;           // for command handlers, their event store
  const GroupSpec* executor = nullptr;  // the group whose settings give the rules of the data
  std::int64_t services = 0;            // stateless ones in front of the store; each derives a new idempotency key
  bool has_stale_reads = false;         // a cache, a fallback or a read model may answer
};
// One for each call. Without a graph, none has a store.
std::vector<SystemBehind> systems_behind(const ParameterValues& caller);
// False if they hold accounts or orders.
bool holds_values(const std::vector<SystemBehind>& systems);

// The services with `effects` that a facade's requests reach, at any depth.
struct EffectsBehind {
  std::map<NodeId, NodeId> groups;  // by node: the first node of its group
  // For each path to a group, the numbers with which the services on the path derive their idempotency keys.
  std::set<std::pair<NodeId, std::vector<std::int64_t>>> derivations;
};
EffectsBehind effects_behind(const ParameterValues& facade);

// The facades that name the change capture in `captures`.
SystemGraph::Groups facades_of(const GroupSpec& capture);

// False without a change capture, or if it is one node and every system is a directly called key-value service, which
// can copy its data in bulk.
// Otherwise the data moves through ordinary calls.
bool migrates_through_calls(const GroupSpec* capture);

// Whether the store is a database with standbys.
bool has_standbys(const GroupSpec& store);
// Why a backfill between these systems cannot be paced by the lag; empty if it can.
std::string pacing_misfit(const std::vector<SystemBehind>& systems);

// As NodeKind::misfit.
std::string facade_misfit(const GroupSpec& facade);
std::string capture_misfit(const GroupSpec& capture);
std::string migration_misfit(const GroupSpec& migration);
std::string reconciler_misfit(const GroupSpec& reconciler);

}  // namespace orrery::strangler
