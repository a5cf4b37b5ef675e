// A directory records `range_placed` once the change is synced. A change that survives a crash without that sync is
// known only from the map that the directory recovers.
#pragma once

#include "base/core/record.h"
#include "parts/data/shard_map.h"

namespace orrery::sharding {

inline constexpr DomainEvent kRangeRecovered{"range_recovered", Tone::plain, Weight::detail,
                                             "reads from its disk that range {a}..{b} belongs to {peer}, epoch {c}"};

// Whether the directory's event gives the range a..b to `peer`. `owner` is the one that the observer knows for it.
inline bool is_placement(const Record& event, NodeId owner) {
  return event.name == kPlaced.id() || (event.name == kRangeRecovered.id() && owner != event.peer);
}

// Updates an observer's map with an event of the directory.
inline void learn_recovered(ShardMap& map, const Record& event) {
  if (event.name == kRangeRecovered.id() && is_placement(event, map.owner(event.a)))
    map.learn({{event.a, event.b}, event.peer, kNoNode, event.c});
}

}  // namespace orrery::sharding
