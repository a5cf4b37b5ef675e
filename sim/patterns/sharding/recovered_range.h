// A directory records `range_placed` once the change is synced. A change that survives a crash without that sync is
// known only from the map that the directory recovers.
#pragma once

#include "base/core/record.h"
#include "parts/data/shard_map.h"

namespace orrery::sharding {

inline constexpr EventOf<RangePlacement> kRangeRecovered{
    "range_recovered", Tone::plain, Weight::detail,
    "reads from its disk that range {start}..{end} belongs to {owner}, epoch {epoch}"};

// Whether the directory's event gives its range to an owner. `owner` is the one that the observer knows for it.
inline bool is_placement(const Record& event, NodeId owner) {
  return kPlaced.is(event) || (kRangeRecovered.is(event) && owner != kRangeRecovered.of(event).owner);
}

inline void learn_placement(ShardMap& map, const RangePlacement& placed) {
  map.learn({{placed.start, placed.end}, placed.owner, kNoNode, placed.epoch});
}

// Updates an observer's map with an event of the directory.
inline void learn_recovered(ShardMap& map, const Record& event) {
  const auto recovered = kRangeRecovered.in(event);
  if (recovered && is_placement(event, map.owner(recovered->start))) learn_placement(map, *recovered);
}

}  // namespace orrery::sharding
