#include "parts/sharding/balance_policy.h"

#include <algorithm>
#include <set>

namespace orrery::sharding {

namespace {

bool is_in(const BalancedShard& shard, const std::string& zone) {
  return zone.empty() || std::find(shard.zones.begin(), shard.zones.end(), zone) != shard.zones.end();
}

// One round: what it has planned so far, and who is free for more.
class Round {
 public:
  Round(std::span<const BalancedShard> shards, std::span<const BalancedRange> ranges, const Zones& zones)
      : shards_(shards), ranges_(ranges), by_zone_(ranges_by_zone(ranges, zones)), on_(shards.size()) {
    for (const BalancedShard& shard : shards) is_free_.push_back(!shard.is_busy);
    for (std::size_t place = 0; place < ranges.size(); ++place)
      on_[ranges[place].shard].push_back({place, zones.zone_of(ranges[place].range)});
  }

  void drain() {
    for (std::size_t shard = 0; shard < shards_.size(); ++shard)
      if (shards_[shard].is_draining && is_free_[shard])
        for (const auto& [place, zone] : on_[shard])
          if (move_one({&place, 1}, emptiest(zone), MoveReason::drain)) break;
  }

  void mend_zones() {
    for (std::size_t shard = 0; shard < shards_.size(); ++shard)
      if (is_free_[shard])
        for (const auto& [place, zone] : on_[shard])
          if (!is_in(shards_[shard], zone) && move_one({&place, 1}, emptiest(zone), MoveReason::zone_violation)) break;
  }

  void even_out(const std::string& zone, std::int64_t range_max) {
    std::int64_t size = 0, count = 0;
    // Spare and removed shards are not part of the cluster, and must not lower the ideal size.
    for (const BalancedShard& shard : shards_)
      if (is_in(shard, zone) && !(shard.is_draining && shard.size == 0)) {
        size += shard.size;
        ++count;
      }
    if (count == 0) return;
    while (move_to_emptiest(zone, size / count, range_max)) {
    }
  }

  std::vector<PlannedMove> planned() && { return std::move(planned_); }

 private:
  std::optional<std::size_t> emptiest(const std::string& zone) const {
    std::optional<std::size_t> best;
    for (std::size_t shard = 0; shard < shards_.size(); ++shard) {
      if (!is_free_[shard] || shards_[shard].is_draining || !is_in(shards_[shard], zone)) continue;
      if (!best || shards_[shard].size < shards_[*best].size) best = shard;
    }
    return best;
  }
  std::optional<std::size_t> fullest(const std::string& zone) const {
    std::optional<std::size_t> worst;
    for (std::size_t shard = 0; shard < shards_.size(); ++shard) {
      if (!is_free_[shard] || !is_in(shards_[shard], zone)) continue;
      if (!worst || shards_[shard].size > shards_[*worst].size) worst = shard;
    }
    return worst;
  }

  bool move_to_emptiest(const std::string& zone, std::int64_t ideal, std::int64_t range_max) {
    const auto from = fullest(zone), to = emptiest(zone);
    if (!from || !to || from == to) return false;
    const std::int64_t full = shards_[*from].size, empty = shards_[*to].size;
    if (full <= ideal || empty >= ideal || full - empty < 3 * range_max) return false;
    return move_one(by_zone_[*from][zone], to, MoveReason::imbalance);
  }

  // The first of these ranges that can be moved.
  bool move_one(std::span<const std::size_t> places, std::optional<std::size_t> to, MoveReason reason) {
    if (!to) return false;
    const auto found =
        std::find_if(places.begin(), places.end(), [&](std::size_t place) { return !ranges_[place].is_jumbo; });
    if (found == places.end()) return false;
    planned_.push_back({*found, *to, reason});
    is_free_[ranges_[*found].shard] = false;
    is_free_[*to] = false;
    return true;
  }

  std::span<const BalancedShard> shards_;
  std::span<const BalancedRange> ranges_;
  std::map<std::size_t, std::map<std::string, std::vector<std::size_t>>> by_zone_;
  std::vector<std::vector<std::pair<std::size_t, std::string>>> on_;  // by shard: its ranges, with their zones
  std::vector<bool> is_free_;
  std::vector<PlannedMove> planned_;
};

}  // namespace

bool Zones::add(KeyRange range, const std::string& zone) {
  for (const auto& [max, known] : by_max_)
    if (known.first.min < range.max && range.min < max) return known.first == range && known.second == zone;
  by_max_.emplace(range.max, std::pair(range, zone));
  return true;
}

std::string Zones::zone_of(KeyRange range) const {
  const auto around = by_max_.upper_bound(range.min);
  const auto last = by_max_.lower_bound(range.max);
  if (around == by_max_.end() || around != last || around->second.first.min > range.min) return {};
  return around->second.second;
}

std::map<std::size_t, std::map<std::string, std::vector<std::size_t>>> ranges_by_zone(
    std::span<const BalancedRange> ranges, const Zones& zones) {
  std::map<std::size_t, std::map<std::string, std::vector<std::size_t>>> by_zone;
  for (std::size_t place = 0; place < ranges.size(); ++place)
    by_zone[ranges[place].shard][zones.zone_of(ranges[place].range)].push_back(place);
  return by_zone;
}

std::vector<PlannedMove> plan_moves(std::span<const BalancedShard> shards, std::span<const BalancedRange> ranges,
                                    const Zones& zones, std::int64_t range_max) {
  Round round(shards, ranges, zones);
  round.drain();
  round.mend_zones();
  std::set<std::string> names;
  for (const auto& [max, zone] : zones.ranges()) names.insert(zone.second);
  for (const std::string& zone : names) round.even_out(zone, range_max);
  round.even_out("", range_max);
  return std::move(round).planned();
}

}  // namespace orrery::sharding
