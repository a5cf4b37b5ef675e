// The directory's knowledge of how much data each range of ordered keys holds: the initial data, and what the shards
// have reported since.
#pragma once

#include <cstdint>
#include <map>

#include "parts/sharding/keyspace.h"

namespace orrery::sharding {

class ChunkSizes {
 public:
  using Range = ShardMap::Range;

  // Both outlive it.
  ChunkSizes(const Keyspace& keyspace, const ShardMap& map) : keyspace_(keyspace), map_(map) {}

  // Each position but the last holds one key, so a repeated report of it adds nothing.
  void grow(std::int64_t position, Bytes size) {
    Bytes& grown = by_position_[position];
    if (grown > 0 && position != keyspace_.end() - 1) return;
    grown += size;
    by_chunk_[map_.at(position).range.from] += size;
  }
  void split(Range chunk, std::int64_t at) {
    Bytes front = 0;
    for (auto one = by_position_.lower_bound(chunk.from); one != by_position_.end() && one->first < at; ++one)
      front += one->second;
    by_chunk_[at] = by_chunk_[chunk.from] - front;
    by_chunk_[chunk.from] = front;
  }

  // Of an entry of the map.
  Bytes size_of(Range chunk) const {
    const auto grown = by_chunk_.find(chunk.from);
    return keyspace_.size_of(chunk) + (grown == by_chunk_.end() ? 0 : grown->second);
  }
  // A migration takes at most twice the chunk size.
  bool is_too_large(Range chunk) const { return size_of(chunk) > 2 * keyspace_.range_max; }
  // The end of the longest front part that fits into the chunk size. That part has at least one position.
  std::int64_t split_point(Range chunk) const {
    Bytes grown = 0;
    std::int64_t low = chunk.from + 1, high = chunk.to;
    for (auto one = by_position_.lower_bound(chunk.from); one != by_position_.end() && one->first < chunk.to; ++one) {
      if (keyspace_.size_of({chunk.from, one->first + 1}) + grown + one->second > keyspace_.range_max) {
        high = one->first;
        break;
      }
      grown += one->second;
      low = one->first + 1;
    }
    while (low < high) {
      const std::int64_t middle = low + (high - low + 1) / 2;
      if (keyspace_.size_of({chunk.from, middle}) + grown <= keyspace_.range_max)
        low = middle;
      else
        high = middle - 1;
    }
    return low;
  }

 private:
  const Keyspace& keyspace_;
  const ShardMap& map_;
  std::map<std::int64_t, Bytes> by_position_;
  std::map<std::int64_t, Bytes> by_chunk_;  // by first position
};

}  // namespace orrery::sharding
