// What is divided among shards: the positions of keys, and the data that lies there from the start.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <vector>

#include "base/core/message.h"
#include "parts/data/shard_map.h"
#include "parts/data/state_machine.h"
#include "parts/sharding/key_text.h"

namespace orrery::sharding {

// Positions are hash slots, so many as there are `pieces`, or, where ranges keep the order of keys, the keys
// themselves. With 16384 pieces they are the slots of Redis Cluster. Keys 1 to `items` have a value from the start,
// which lies evenly over the positions and is never held in memory: only what is written is.
struct Keyspace {
  std::int64_t pieces = 256;
  bool is_ordered = false;
  std::int64_t items = 0;
  Bytes value_size = 0;
  std::int64_t keys_per_tag = 1;

  std::int64_t large_key = 0;  // one of them is as large as this; 0: none
  Bytes large_size = 0;
  std::int64_t span = 0;      // of ordered keys: the last one that the first cut into pieces reckons with
  Bytes range_max = 0;        // of a range that is not to be split; 0: none is
  std::int64_t replicas = 1;  // nodes that make up a shard: those of one follow one another in their group
  std::uint32_t salt = 0;     // selects the hash function; 0: CRC-16, as in Redis Cluster
  // If the chunks differ in length: the first position of each, followed by end().
  std::shared_ptr<const std::vector<std::int64_t>> bounds = {};

  std::int64_t end() const { return is_ordered ? std::max(span, pieces) : pieces; }
  // The n-th of the pieces that are placed and moved.
  ShardMap::Range piece(std::int64_t n) const {
    if (bounds) return {(*bounds)[static_cast<std::size_t>(n)], (*bounds)[static_cast<std::size_t>(n) + 1]};
    return {end() * n / pieces, end() * (n + 1) / pieces};
  }
  std::int64_t piece_of(std::int64_t position) const {
    if (bounds) return std::ranges::upper_bound(*bounds, position) - bounds->begin() - 1;
    return ((position + 1) * pieces - 1) / end();
  }
  // Keys above the last one lie with it.
  std::int64_t position(std::int64_t key) const {
    if (is_ordered) return std::clamp<std::int64_t>(key - 1, 0, end() - 1);
    const std::string text = key_text(key, keys_per_tag);
    return (salt == 0 ? redis_slot(text) : murmur3(hash_tag(text), salt) % kRedisSlots) * pieces / kRedisSlots;
  }
  // Of the values that lie there from the start.
  Bytes size_of(ShardMap::Range range) const {
    const Bytes large = large_key > 0 && range.contains(position(large_key)) ? large_size - value_size : 0;
    if (is_ordered) return (std::min(items, range.to) - std::min(items, range.from)) * value_size + large;
    return (items * range.to / end() - items * range.from / end()) * value_size + large;
  }
  // The same of the keys whose remainder by `batches` is `number`.
  Bytes size_of_batch(ShardMap::Range range, std::int64_t batches, std::int64_t number) const {
    const bool has_large = large_key > 0 && range.contains(position(large_key));
    const Bytes others = std::max<Bytes>(0, size_of(range) - (has_large ? large_size : 0)) / batches;
    return others + (has_large && large_key % batches == number ? large_size : 0);
  }
  // A shard is known by the first of its nodes.
  NodeId shard_of(NodeId node, NodeId first_of_group) const {
    const auto count = static_cast<std::uint32_t>(replicas);
    return NodeId{index(first_of_group) + (index(node) - index(first_of_group)) / count * count};
  }
  StateMachine::KeyTest keys_in(ShardMap::Range range) const {
    return [*this, range](std::int64_t key) { return range.contains(position(key)); };
  }
};

}  // namespace orrery::sharding
