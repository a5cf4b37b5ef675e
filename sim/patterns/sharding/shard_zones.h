// Zone sharding, as in MongoDB: key ranges and shards are assigned to named zones, and a range is stored only on the
// shards of its zone. Keys outside all ranges may be stored on any shard.
//
// Deviation: MongoDB requires a zone to have a shard at all times. Here the keys of a zone without a member shard are
// treated as keys without a zone, so that `add-shard` can open a zone and `abandon-shard` can lose one.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "base/core/value_text.h"
#include "parts/sharding/balance_policy.h"
#include "parts/sharding/keyspace.h"
#include "patterns/sharding/placement.h"

namespace orrery::sharding {

// Shards are numbered from 0. Every `members` argument lists, in rising order, the shards that are to store data.
class ShardZones {
 public:
  // Reads the `zones` section of a shard directory. Without that section, there are no zones.
  static Read<ShardZones> read(const ParameterValues& directory);
  // Why the zones do not fit a group of so many shards, or an empty text.
  std::string misfit(std::size_t shards) const;

  // Adds a chunk boundary at both ends of every range, so that no chunk spans two zones.
  void split_chunks(Keyspace& keyspace) const;
  // As Placement::place, separately for the chunks of each zone.
  std::vector<std::int32_t> place(const Placement& placement, const Keyspace& keyspace,
                                  std::span<const std::int32_t> members, std::span<const std::int32_t> now) const;

  std::vector<std::string> zones_of(std::int32_t shard) const;
  // The ranges whose zone has a member.
  Zones active(std::span<const std::int32_t> members) const;
  bool allows(ShardMap::Range range, std::int32_t shard, std::span<const std::int32_t> members) const;
  // Whether removing the shard would leave a range without a member of its zone.
  bool is_last_of_a_zone(std::int32_t shard, std::span<const std::int32_t> members) const;

 private:
  // The zone "" has all members.
  std::vector<std::int32_t> members_in(const std::string& zone, std::span<const std::int32_t> members) const;

  Zones ranges_;                                  // of positions: key - 1
  std::vector<std::vector<std::string>> shards_;  // the zones of each shard; the list repeats
};

}  // namespace orrery::sharding
