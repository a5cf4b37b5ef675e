// Fencing across shards. A fence applies to all keys, so a router raises it in two steps:
//
//   1. kFenceShard to each shard that owns data. The shard stores the fence and returns the end of its change feed.
//   2. kRaise to the owner of the fence's key, with those positions as a Barrier in the body.
//
// A feed reader therefore sees one fence event, after every write that any shard accepted under the old epoch. A shard
// answers step 1 with a conflict if the router's map is outdated or a range is being handed over. Chunks that move
// later carry the fence with them.
#pragma once

#include <memory>
#include <vector>

#include "parts/data/data.h"
#include "parts/data/shard_map.h"
#include "parts/protocol/fence.h"

namespace orrery::sharding {

// As in `count`, the operation's value is the shard that it is for.
inline constexpr Name kFenceShard{"fence-shard"};

// The body of kFenceShard.
struct ShardFence {
  Fence fence;
  std::vector<ShardMap::Range> ranges;  // that the router believes the shard to own

  Data::Change change() const {
    return {.handover = std::make_shared<const Handover>(Handover{{{fence.entity, fence.epoch}}})};
  }
};

}  // namespace orrery::sharding
