// Which groups check the fencing tokens of writes (parts/protocol/fencing_token.h).
#pragma once

#include <algorithm>
#include <string_view>

#include "parts/kit/node_kind.h"

namespace orrery {

// True if the group is such a store, or forwards only to such stores.
inline bool checks_fencing_tokens(const SystemGraph& system, std::string_view name) {
  const GroupSpec* group = system.find(name);
  return group != nullptr && !stores_behind(*group).empty() &&
         std::ranges::all_of(group->reach, [](const Reach& reach) {
           const GroupSpec& reached = *reach.group;
           if (!reach.is_forwarded) return true;
           // During a data migration, a facade replaces the token with the epoch of its route.
           if (!executes_operations(reached)) return reached.linked(LinkType::synced_by) == nullptr;
           return reached.kind->store && reached.kind->store->checks_fencing_tokens;
         });
}

}  // namespace orrery
