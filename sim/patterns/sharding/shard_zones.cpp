#include "patterns/sharding/shard_zones.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "base/text/words.h"

namespace orrery::sharding {

namespace {

std::vector<std::string> zones_in_entry(std::string_view entry) {
  std::vector<std::string> zones;
  if (entry == "none") return zones;
  for (std::size_t begin = 0; begin <= entry.size();) {
    const std::size_t end = std::min(entry.find('+', begin), entry.size());
    zones.emplace_back(entry.substr(begin, end - begin));
    begin = end + 1;
  }
  return zones;
}

// "eu=5001..10000"
std::optional<std::pair<std::string, KeyRange>> zone_range_in(std::string_view entry) {
  const std::size_t equals = entry.find('='), dots = entry.find("..", equals);
  if (equals == 0 || dots == std::string_view::npos) return std::nullopt;
  const auto first = read_integer(entry.substr(equals + 1, dots - equals - 1));
  const auto last = read_integer(entry.substr(dots + 2));
  if (!first || !last || *first < 1 || *last < *first) return std::nullopt;
  return std::pair(std::string(entry.substr(0, equals)), KeyRange{*first - 1, *last});
}

}  // namespace

Read<ShardZones> ShardZones::read(const ParameterValues& directory) {
  ShardZones zones;
  if (!directory.has("zones")) return zones;
  const auto error = [](std::string text) { return tl::unexpected(ValueError{std::move(text)}); };
  std::set<std::string> names;
  for (const std::string_view entry : words(directory.word("zones.shards"))) {
    for (const std::string& zone : zones.shards_.emplace_back(zones_in_entry(entry))) {
      if (zone.empty() || zone.find_first_of("=,") != std::string::npos)
        return error("zones.shards: " + unexpected("a zone for each shard, such as [us, eu, us+eu, none]", entry).text);
      names.insert(zone);
    }
  }
  const std::int64_t last_key = directory.integer(directory.has("span") ? "span" : "items");
  for (const std::string_view entry : words(directory.word("zones.ranges"))) {
    const auto read = zone_range_in(entry);
    if (!read)
      return error("zones.ranges: " +
                   unexpected("ZONE=FIRST..LAST with keys from 1, such as eu=5001..10000", entry).text);
    const auto& [zone, range] = *read;
    if (!names.contains(zone))
      return error(fmt::format("zones.ranges: no shard is in the zone {}{}", in_quotes(zone),
                               suggestion(zone, {names.begin(), names.end()})));
    if (range.max > last_key)
      return error(fmt::format("zones.ranges: {} ends after the highest key, {}", in_quotes(entry), last_key));
    if (!zones.ranges_.add(range, zone))
      return error(fmt::format("zones.ranges: {} overlaps another range", in_quotes(entry)));
  }
  if (zones.ranges_.ranges().empty()) return error("zones.ranges: expected at least one range, such as eu=1..5000");
  return zones;
}

std::string ShardZones::misfit(std::size_t shards) const {
  if (shards_.size() <= shards) return {};
  return fmt::format("zones.shards has {} entries, but there are only {} shards (a replica set is one shard)",
                     shards_.size(), shards);
}

void ShardZones::split_chunks(Keyspace& keyspace) const {
  if (shards_.empty()) return;
  std::set<std::int64_t> bounds{keyspace.end()};
  for (std::int64_t chunk = 0; chunk < keyspace.pieces; ++chunk) bounds.insert(keyspace.piece(chunk).from);
  for (const auto& [max, zoned] : ranges_.ranges()) bounds.insert({zoned.first.min, max});
  keyspace.pieces = std::ssize(bounds) - 1;
  keyspace.bounds = std::make_shared<const std::vector<std::int64_t>>(bounds.begin(), bounds.end());
}

std::vector<std::int32_t> ShardZones::place(const Placement& placement, const Keyspace& keyspace,
                                            std::span<const std::int32_t> members,
                                            std::span<const std::int32_t> now) const {
  if (shards_.empty()) return placement.place(keyspace.pieces, members, now, keyspace.salt);
  std::vector<std::int32_t> placed(static_cast<std::size_t>(keyspace.pieces));
  const Zones zones = active(members);
  std::map<std::string, std::vector<std::size_t>> chunks_by_zone;
  for (std::size_t chunk = 0; chunk < placed.size(); ++chunk) {
    const ShardMap::Range range = keyspace.piece(static_cast<std::int64_t>(chunk));
    chunks_by_zone[zones.zone_of({range.from, range.to})].push_back(chunk);
  }
  for (const auto& [zone, chunks] : chunks_by_zone) {
    std::vector<std::int32_t> owners(now.empty() ? 0 : chunks.size());
    for (std::size_t n = 0; n < owners.size(); ++n) owners[n] = now[chunks[n]];
    owners = placement.place(std::ssize(chunks), members_in(zone, members), owners);
    for (std::size_t n = 0; n < owners.size(); ++n) placed[chunks[n]] = owners[n];
  }
  return placed;
}

std::vector<std::string> ShardZones::zones_of(std::int32_t shard) const {
  if (shards_.empty()) return {};
  return shards_[static_cast<std::size_t>(shard) % shards_.size()];
}

std::vector<std::int32_t> ShardZones::members_in(const std::string& zone, std::span<const std::int32_t> members) const {
  std::vector<std::int32_t> found;
  std::ranges::copy_if(members, std::back_inserter(found), [&](std::int32_t shard) {
    return zone.empty() || std::ranges::count(zones_of(shard), zone) > 0;
  });
  return found;
}

Zones ShardZones::active(std::span<const std::int32_t> members) const {
  Zones zones;
  for (const auto& [max, zoned] : ranges_.ranges())
    if (!members_in(zoned.second, members).empty()) zones.add(zoned.first, zoned.second);
  return zones;
}

bool ShardZones::allows(ShardMap::Range range, std::int32_t shard, std::span<const std::int32_t> members) const {
  return !members_in(active(members).zone_of({range.from, range.to}), {&shard, 1}).empty();
}

bool ShardZones::is_last_of_a_zone(std::int32_t shard, std::span<const std::int32_t> members) const {
  return std::ranges::any_of(ranges_.ranges(), [&](const auto& zoned) {
    return members_in(zoned.second.second, members) == std::vector{shard};
  });
}

}  // namespace orrery::sharding
