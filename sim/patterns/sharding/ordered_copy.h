// A copy belongs to one order of the directory: to the entry of the map that names its target, at one epoch.
#pragma once

#include <cstdint>

#include "services/data/migrator.h"
#include "services/data/shard_map.h"

namespace orrery::sharding {

inline constexpr std::int64_t kCopiesAnEpoch = 1 << 16;  // a copy can begin anew so often within one

inline std::int64_t first_copy_of(const ShardMap::Entry& entry) { return entry.epoch * kCopiesAnEpoch; }

// A target takes batches of the order that its own map has. The first batch of a copy empties the range, so that a late
// one would wipe out newer data. An early one waits for the map.
enum class BatchTiming : std::uint8_t { early, due, late };
inline BatchTiming timing_of(const CopyBatch& batch, const ShardMap& map) {
  const std::int64_t ordered = batch.copy / kCopiesAnEpoch, known = map.is_empty() ? 0 : map.at(batch.range.from).epoch;
  return ordered > known ? BatchTiming::early : ordered == known ? BatchTiming::due : BatchTiming::late;
}

struct EarlyBatch {
  NodeId source = kNoNode;
  CopyBatch batch;
};

}  // namespace orrery::sharding
