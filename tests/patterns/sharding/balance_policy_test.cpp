// The balancer plans what MongoDB's unit tests expect of theirs: tests/vectors/sharding/README.md.
#include "parts/sharding/balance_policy.h"

#include <algorithm>

#include "support/vectors.h"

namespace orrery::test {

using namespace sharding;
using Json = nlohmann::json;

namespace {

std::int64_t bound(const Json& value) {
  if (value == "min") return std::numeric_limits<std::int64_t>::min();
  if (value == "max") return std::numeric_limits<std::int64_t>::max();
  return value;
}

KeyRange range_of(const Json& line) { return {bound(line[0]), bound(line[1])}; }

Zones zones_of(const Json& line) {
  Zones zones;
  for (const Json& zone : line["zones"]) zones.add(range_of(zone), zone[2]);
  return zones;
}

std::vector<BalancedRange> ranges_of(const Json& line) {
  std::vector<BalancedRange> ranges;
  for (const Json& chunk : line["chunks"]) ranges.push_back({range_of(chunk), chunk[2]});
  if (line.contains("jumbo"))
    for (const std::size_t jumbo : line["jumbo"]) ranges[jumbo].is_jumbo = true;
  return ranges;
}

std::string replay_round(const Json& line) {
  std::vector<BalancedShard> shards;
  for (const Json& shard : line["shards"]) shards.push_back({shard["size"], shard["draining"], shard["zones"]});
  if (line.contains("busy"))
    for (const std::size_t busy : line["busy"]) shards[busy].is_busy = true;
  const auto ranges = ranges_of(line);
  const auto moves = plan_moves(shards, ranges, zones_of(line), 1);
  if (moves.size() != line["migrations"].size()) return fmt::format("{} moves", moves.size());
  for (std::size_t i = 0; i < moves.size(); ++i) {
    const Json& expected = line["migrations"][i];
    const BalancedRange& moved = ranges[moves[i].range];
    const std::vector<std::size_t> to = expected["to"];
    if (moved.shard != expected["from"].get<std::size_t>()) return fmt::format("move {} is from {}", i, moved.shard);
    if (std::find(to.begin(), to.end(), moves[i].to) == to.end())
      return fmt::format("move {} is to {}", i, moves[i].to);
    if (expected.contains("min") && bound(expected["min"]) != moved.range.min)
      return fmt::format("move {} is of the range from {}", i, moved.range.min);
  }
  constexpr std::string_view kReasons[] = {"drain", "zoneViolation", "chunksImbalance"};
  const std::string_view reason = moves.empty() ? "none" : kReasons[static_cast<std::size_t>(moves.front().reason)];
  return line.contains("reason") && line["reason"] != reason ? "another reason" : "";
}

std::string replay_balancer(const Json& line) {
  const std::string kind = line["kind"];
  if (kind == "balance") return replay_round(line);
  if (kind == "distribution") {
    const auto by_zone = ranges_by_zone(ranges_of(line), zones_of(line));
    for (const auto& [shard, zones] : line["in_zone"].items()) {
      const auto found = by_zone.find(std::stoul(shard));
      const Json places = found == by_zone.end() ? Json::object() : Json(found->second);
      if (places != zones) return "shard " + shard + " has " + places.dump();
    }
    return {};
  }
  Zones zones = zones_of(line);
  if (kind == "zone_of") return Json(zones.zone_of(range_of(line["range"]))) == line["zone"] ? "" : "another zone";
  if (kind != "zone_add") return "a kind that is not known: " + kind;
  const bool is_added = zones.add(range_of(line["add"]), line["add"][2]);
  return (is_added ? "OK" : "RangeOverlapConflict") == line["result"] ? "" : "another result";
}

}  // namespace

TEST_CASE("the balancer moves what MongoDB's would (vectors)") {
  CHECK(replay_vectors("sharding/mongodb-balancer.jsonl", replay_balancer) >= 29);
}

}  // namespace orrery::test
