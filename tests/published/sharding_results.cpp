#include "published/sharding_results.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include <fmt/format.h>

#include "patterns/sharding/balance_policy.h"
#include "patterns/sharding/bucket_functions.h"
#include "patterns/sharding/keyspace.h"
#include "patterns/sharding/placement.h"
#include "services/data/hashing.h"
#include "services/form.h"

namespace orrery::published {

using namespace sharding;
using test::form;

namespace {

std::vector<std::int32_t> shards_from(std::int32_t first, std::int32_t count) {
  std::vector<std::int32_t> shards(static_cast<std::size_t>(count));
  std::iota(shards.begin(), shards.end(), first);
  return shards;
}

Placement placement(std::string_view text, double load_max = 0) {
  return Placement(form(placement_forms, text), load_max);
}

Result exactly(std::string what, double published, double reached) {
  return {std::move(what), published, reached, 0, ""};
}

double mean_of(const std::vector<double>& figures) {
  return std::accumulate(figures.begin(), figures.end(), 0.0) / static_cast<double>(figures.size());
}
double standard_error_of(const std::vector<double>& figures) {
  const double mean = mean_of(figures), count = static_cast<double>(figures.size());
  double squares = 0;
  for (const double figure : figures) squares += (figure - mean) * (figure - mean);
  return std::sqrt(squares / (count - 1) / count);
}

}  // namespace

std::vector<Result> uneven_rings() {
  constexpr std::int32_t kShards = 1000, kRings = 40;
  constexpr double kTolerance = 0.03;
  const auto unevenness = [](std::int64_t points, std::int32_t ring_number) {
    std::vector<std::string> names;
    for (const std::int32_t shard : shards_from(kShards * ring_number, kShards))
      names.push_back(fmt::format("shard-{}", shard));
    const KetamaRing ring(names, std::vector<std::int64_t>(names.size(), points));
    std::vector<double> shares(names.size());
    std::uint32_t before = ring.points().back().at;
    for (const KetamaRing::Point& point : ring.points()) {
      shares[point.node] += static_cast<double>(point.at - before) / 0x1p32 * kShards;  // the first arc goes over 0
      before = point.at;
    }
    double squares = 0;
    for (const double share : shares) squares += (share - 1) * (share - 1);
    return std::sqrt(squares / kShards);
  };
  std::vector<Result> results;
  for (const auto& [points, published] : {std::pair(1, 0.998), {10, 0.315}, {100, 0.0997}}) {
    std::vector<double> reached;
    for (std::int32_t ring = 0; ring < kRings; ++ring) reached.push_back(unevenness(points, ring));
    results.push_back({fmt::format("ring, points a shard: {}", points), published, mean_of(reached),
                       published * kTolerance, "", standard_error_of(reached)});
  }
  return results;
}

std::vector<Result> jump_buckets() {
  std::vector<Result> results;
  for (const auto& [key, buckets, published] :
       {std::tuple(1u, 10, 6), {1u, 100, 55}, {2u, 100, 62}, {256u, 1024, 520}, {0xdeadbeefu, 1000, 285}})
    results.push_back(
        exactly(fmt::format("jump hash of {:#x} among {}", key, buckets), published, jump_bucket(key, buckets)));
  return results;
}

std::vector<Result> redis_slots() {
  return {exactly("CRC16 of 123456789", 0x31c3, crc16("123456789")),
          exactly("slot of foo", 12182, static_cast<double>(redis_slot("foo"))),
          exactly("slot of bar", 5061, static_cast<double>(redis_slot("bar")))};
}

std::vector<Result> moved_keys() {
  constexpr std::int32_t kShards = 10, kFleets = 40;
  constexpr double kTolerance = 0.5, kAll = 100.0 * kShards / (kShards + 1), kEleventh = 100.0 / (kShards + 1);
  const Keyspace keyspace{.pieces = kRedisSlots};
  // How many of the keys lie where.
  std::vector<double> keys(static_cast<std::size_t>(keyspace.pieces));
  constexpr std::int64_t kKeys = 1'000'000;
  for (std::int64_t key = 1; key <= kKeys; ++key)
    keys[static_cast<std::size_t>(keyspace.position(key))] += 100.0 / kKeys;
  std::vector<Result> results;
  for (const auto& [text, published] :
       {std::pair("modulo", kAll), {"ring", kEleventh}, {"jump", kEleventh}, {"rendezvous", kEleventh}}) {
    const Placement rule = placement(text);
    // How large the new shard's part of a ring is depends on its name: the mean of many.
    std::vector<double> moved;
    for (std::int32_t fleet = 0; fleet < kFleets; ++fleet) {
      const auto before = rule.place(keyspace.pieces, shards_from(100 * fleet, kShards), {});
      const auto after = rule.place(keyspace.pieces, shards_from(100 * fleet, kShards + 1), before);
      moved.push_back(0);
      for (std::size_t piece = 0; piece < keys.size(); ++piece)
        if (before[piece] != after[piece]) moved.back() += keys[piece];
    }
    results.push_back({fmt::format("{}: keys that move", text), published, mean_of(moved), kTolerance, "%",
                       standard_error_of(moved)});
  }
  return results;
}

std::vector<Result> maglev_tables() {
  constexpr std::size_t kSize = 65537;
  constexpr std::int32_t kBackends = 100;
  std::vector<MaglevWay> ways;
  for (const std::int32_t backend : shards_from(0, kBackends)) {
    const std::string name = fmt::format("backend-{}", backend);
    ways.push_back({murmur3(name) % kSize, murmur3(name, 1) % (kSize - 1) + 1});
  }
  const auto before = maglev_entries(kSize, ways);
  std::vector<std::int64_t> entries(kBackends);
  for (const std::int32_t backend : before) ++entries[static_cast<std::size_t>(backend)];
  const auto [least, most] = std::minmax_element(entries.begin(), entries.end());
  std::vector<double> extra;  // entries that move although their backend is still there
  for (std::int32_t gone = 0; gone < kBackends; ++gone) {
    ways[static_cast<std::size_t>(gone)].is_dead = true;
    const auto after = maglev_entries(kSize, ways);
    ways[static_cast<std::size_t>(gone)].is_dead = false;
    extra.push_back(0);
    for (std::size_t entry = 0; entry < kSize; ++entry)
      if (before[entry] != gone && before[entry] != after[entry]) extra.back() += 100.0 / kSize;
  }
  return {exactly("least entries of a backend", 655, static_cast<double>(*least)),
          exactly("most entries of a backend", 656, static_cast<double>(*most)),
          {"one of 100 goes: entries moved without need", 0.60, mean_of(extra), 0.2, "%", standard_error_of(extra)}};
}

std::vector<Result> bounded_loads() {
  constexpr std::int32_t kShards = 100;
  constexpr std::int64_t kPieces = 16'000;
  constexpr double kBound = 1.25;
  std::vector<Result> results;
  for (const std::string_view text : {"ring points=1", "ring", "rendezvous"}) {
    std::vector<std::int64_t> held(kShards);
    for (const std::int32_t shard : placement(text, kBound).place(kPieces, shards_from(0, kShards), {}))
      ++held[static_cast<std::size_t>(shard)];
    const auto most = static_cast<double>(*std::max_element(held.begin(), held.end()));
    results.push_back(
        {fmt::format("{}: fullest of 100, by the mean", text), kBound, most * kShards / kPieces, 0, "", 0, true});
  }
  return results;
}

std::vector<Result> balanced_ranges() {
  constexpr std::int64_t kRange = 128;  // MB
  // Every other shard is fuller than its neighbour by so much.
  const auto moves = [](std::size_t shards, std::int64_t difference) {
    std::vector<BalancedShard> weighed(shards, BalancedShard{kRange});
    std::vector<BalancedRange> ranges;
    for (std::size_t i = 0; i < shards; ++i) {
      if (i % 2 == 0) weighed[i].size += difference;
      const auto at = static_cast<std::int64_t>(i);
      ranges.push_back({{at, at + 1}, i});
    }
    return static_cast<double>(plan_moves(weighed, ranges, {}, kRange).size());
  };
  std::vector<Result> results{exactly("383 MB apart: moves", 0, moves(2, 383)),
                              exactly("384 MB apart: moves", 1, moves(2, 384))};
  for (const std::size_t shards : {3, 8, 9})
    results.push_back(exactly(fmt::format("{} shards, far apart: moves at once", shards),
                              static_cast<double>(shards / 2), moves(shards, 100 * kRange)));
  return results;
}

}  // namespace orrery::published
