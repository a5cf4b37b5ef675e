// Which groups check the fencing tokens of writes (services/protocol/fencing_token.h).
#pragma once

#include <algorithm>
#include <string_view>

#include "kit/node_kind.h"

namespace orrery {

// True if the group is such a store, or forwards only to such stores. These are the stores with a change feed, except
// an event store, which keeps streams instead.
inline bool checks_fencing_tokens(const SystemGraph& system, std::string_view name) {
  const GroupSpec* group = system.find(name);
  if (group == nullptr) return false;
  const NodeKind& kind = *group->kind;
  if (system.stores_behind(name) == SystemGraph::Groups{group})
    return kind.make_reader != nullptr && !kind.has_event_log && !kind.is_read_replica;
  // During a data migration, a facade replaces the token with the epoch of its route.
  if (kind.migrates_routes && group->values.has("captures")) return false;
  return !system.stores_behind(name).empty() && std::ranges::all_of(group->values.calls(), [&](const Call& call) {
    return !operation_of(call).empty() || system.stores_behind(call.target).empty() ||
           checks_fencing_tokens(system, call.target);
  });
}

}  // namespace orrery
