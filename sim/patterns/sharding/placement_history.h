// Which shard owns each position of one store. Metrics and pictures read this decoder.
//
// The latest Record wins. Epochs do not order placements: a ring has none, and a directory that has lost its disk
// starts again at epoch 1. The checkers keep their own maps, which obey the epochs as the shards do.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>

#include "base/core/check.h"
#include "patterns/sharding/recovered_range.h"

namespace orrery::sharding {

class PlacementHistory {
 public:
  // Takes any Record of the placing group, in order. True if it assigns the range of its RangePlacement to an owner.
  bool follow(const Record& record) {
    if (!kPlaced.is(record) && !kRangeRecovered.is(record)) return false;
    const auto [owner, start, end, epoch] = record.as<RangePlacement>();
    if (start < 0 || end <= start || !is_placement(record, map_.owner(start))) return false;
    for (std::int64_t from = start; from < end;) {
      const ShardMap::Entry& former = map_.at(from);
      const std::int64_t to = std::min(former.range.to, end);
      if (former.owner != kNoNode) {
        const std::int64_t left = held_[former.owner] -= to - from;
        ORRERY_CHECK(left >= 0, "a shard to give up only positions that it holds");
      }
      from = to;
    }
    map_.believe({start, end}, owner);
    if (owner != kNoNode) held_[owner] += end - start;
    return true;
  }

  // The number of positions of each shard that has ever owned one.
  const std::map<NodeId, std::int64_t>& held() const { return held_; }

 private:
  ShardMap map_{ShardMap::kEnd};
  std::map<NodeId, std::int64_t> held_;  // invariant: the total length of the shard's entries in map_
};

}  // namespace orrery::sharding
