// Which ranges move next, and where to: MongoDB's balancer (7.x, by size of data) as plain functions. First come shards
// that are being emptied, then ranges that lie outside of their zone, then the fullest shard of each zone gives to the
// emptiest, if they differ by three ranges of full size at least. No shard takes part in two moves at once.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace orrery::sharding {

// Keys from `min` up to, and without, `max`.
struct KeyRange {
  std::int64_t min = std::numeric_limits<std::int64_t>::min();
  std::int64_t max = std::numeric_limits<std::int64_t>::max();
  friend bool operator==(const KeyRange&, const KeyRange&) = default;
};

// Ranges that are to lie on certain shards. Where nothing is said a range has the zone "".
class Zones {
 public:
  // False where it overlaps with one that is there, unless that is the same.
  bool add(KeyRange range, const std::string& zone);
  // "" also of a range that lies in a zone only in part.
  std::string zone_of(KeyRange range) const;
  const std::map<std::int64_t, std::pair<KeyRange, std::string>>& ranges() const { return by_max_; }

 private:
  std::map<std::int64_t, std::pair<KeyRange, std::string>> by_max_;
};

struct BalancedShard {
  std::int64_t size = 0;  // of its data, in any unit
  bool is_draining = false;
  std::vector<std::string> zones = {};
  bool is_busy = false;  // it may not take part in a move
};
struct BalancedRange {
  KeyRange range;
  std::size_t shard = 0;
  bool is_jumbo = false;  // it cannot be moved
};

enum class MoveReason : std::uint8_t { drain, zone_violation, imbalance };
struct PlannedMove {
  std::size_t range = 0;  // its place among the ranges
  std::size_t to = 0;
  MoveReason reason = MoveReason::imbalance;
};

// `ranges` in the order of their keys; `range_max`: the size of a full one, in the unit of the shards.
std::vector<PlannedMove> plan_moves(std::span<const BalancedShard> shards, std::span<const BalancedRange> ranges,
                                    const Zones& zones, std::int64_t range_max);

// Of each shard and each zone the ranges there, by their places.
std::map<std::size_t, std::map<std::string, std::vector<std::size_t>>> ranges_by_zone(
    std::span<const BalancedRange> ranges, const Zones& zones);

}  // namespace orrery::sharding
