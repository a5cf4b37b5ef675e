// A copy belongs to one order of the directory: to the entry of the map that names its target, at one epoch.
#pragma once

#include <cstdint>
#include <memory>
#include <utility>

#include "parts/data/change_log.h"
#include "parts/data/data.h"
#include "parts/data/migrator.h"
#include "parts/data/shard_map.h"
#include "parts/sharding/keyspace.h"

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

// For the last batch from shard number `partition`. `changes` is nullptr if nobody follows the shards.
inline std::shared_ptr<const Handover> handover_of(const Data& data, ChangeFeed* changes, std::size_t partition) {
  Handover handover{data.fences()};
  if (changes != nullptr) {
    handover.barrier.resize(partition + 1);
    handover.barrier.back() = changes->log().size();
  }
  return std::make_shared<const Handover>(std::move(handover));
}

// What the target applies for a batch. The first batch of a copy replaces what an earlier copy left.
inline Data::Change change_of(const CopyBatch& batch, bool is_first, const Keyspace& keyspace) {
  Data::Change change{.handover = batch.handover};
  if (is_first) change.gone = keyspace.keys_in(batch.range);
  if (batch.changes == nullptr)
    change.part = batch.part;
  else
    change.events = *batch.changes;
  return change;
}

struct EarlyBatch {
  NodeId source = kNoNode;
  CopyBatch batch;
};

}  // namespace orrery::sharding
