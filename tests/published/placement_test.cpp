// Published properties of the functions that assign keys to shards. They need no simulation.
#include "patterns/sharding/placement.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "parts/data/hashing.h"
#include "parts/services/form.h"
#include "parts/sharding/balance_policy.h"
#include "parts/sharding/keyspace.h"
#include "patterns/sharding/bucket_functions.h"

namespace orrery::sharding {

namespace {

constexpr std::int32_t kClusters = 40;  // a ring depends on its shards' names, so results are means over many clusters

std::vector<std::int32_t> shard_ids(std::int32_t first, std::size_t count) {
  std::vector<std::int32_t> shards(count);
  std::iota(shards.begin(), shards.end(), first);
  return shards;
}

// Standard deviation of the shards' fractions of a ring, relative to their mean.
double ring_imbalance(std::int64_t points) {
  constexpr std::int32_t kShards = 1000;
  double sum = 0;
  for (std::int32_t cluster = 0; cluster < kClusters; ++cluster) {
    std::vector<std::string> names;
    for (const std::int32_t shard : shard_ids(kShards * cluster, kShards))
      names.push_back(fmt::format("shard-{}", shard));
    const KetamaRing ring(names, std::vector<std::int64_t>(kShards, points));
    std::vector<double> loads(kShards);
    std::uint32_t previous = ring.points().back().at;  // the first arc wraps around zero
    for (const KetamaRing::Point& point : ring.points()) {
      loads[point.node] += static_cast<double>(point.at - previous) / 0x1p32 * kShards;
      previous = point.at;
    }
    double squares = 0;
    for (const double load : loads) squares += (load - 1) * (load - 1);
    sum += std::sqrt(squares / kShards);
  }
  return sum / kClusters;
}

}  // namespace

// Lamping & Veach, "A Fast, Minimal Memory, Consistent Hash Algorithm", 2014.
TEST_CASE("placement: virtual nodes reduce the imbalance of a hash ring", "[slow]") {
  CHECK(ring_imbalance(1) == Approx(0.998).epsilon(0.03));
  CHECK(ring_imbalance(10) == Approx(0.315).epsilon(0.03));
  CHECK(ring_imbalance(100) == Approx(0.0997).epsilon(0.03));
}

TEST_CASE("placement: jump hash and Redis slots match their reference values") {
  CHECK(jump_bucket(1, 10) == 6);
  CHECK(jump_bucket(1, 100) == 55);
  CHECK(jump_bucket(2, 100) == 62);
  CHECK(jump_bucket(256, 1024) == 520);
  CHECK(jump_bucket(0xdeadbeef, 1000) == 285);
  CHECK(crc16("123456789") == 0x31c3);
  CHECK(redis_slot("foo") == 12182);
  CHECK(redis_slot("bar") == 5061);
}

TEST_CASE("placement: an eleventh shard moves most keys with modulo and few with consistent hashing (long)") {
  constexpr std::int64_t kKeys = 1'000'000;
  const Keyspace keyspace{.pieces = kRedisSlots};
  std::vector<double> keys_in_slot(kRedisSlots);
  for (std::int64_t key = 1; key <= kKeys; ++key) ++keys_in_slot[static_cast<std::size_t>(keyspace.position(key))];
  const auto fraction_moved = [&](std::string_view method) {
    const Placement rule(test::form(placement_forms, method), 0);
    double moved = 0;
    for (std::int32_t cluster = 0; cluster < kClusters; ++cluster) {
      const auto before = rule.place(keyspace.pieces, shard_ids(100 * cluster, 10), {});
      const auto after = rule.place(keyspace.pieces, shard_ids(100 * cluster, 11), before);
      for (std::size_t slot = 0; slot < keys_in_slot.size(); ++slot)
        if (before[slot] != after[slot]) moved += keys_in_slot[slot];
    }
    return moved / kKeys / kClusters;
  };
  CHECK(fraction_moved("modulo") == Approx(10.0 / 11).margin(0.005));
  CHECK(fraction_moved("ring") == Approx(1.0 / 11).margin(0.005));
  CHECK(fraction_moved("jump") == Approx(1.0 / 11).margin(0.005));
  CHECK(fraction_moved("rendezvous") == Approx(1.0 / 11).margin(0.005));
}

// Eisenbud et al., "Maglev: A Fast and Reliable Software Network Load Balancer", NSDI 2016, section 5.3.
TEST_CASE("placement: a Maglev table is balanced and changes little when a backend is removed", "[slow]") {
  constexpr std::size_t kSize = 65537;
  constexpr std::int32_t kBackends = 100;
  std::vector<MaglevWay> backends;
  for (const std::int32_t backend : shard_ids(0, kBackends)) {
    const std::string name = fmt::format("backend-{}", backend);
    backends.push_back({murmur3(name) % kSize, murmur3(name, 1) % (kSize - 1) + 1});
  }
  const auto before = maglev_entries(kSize, backends);
  std::vector<std::int64_t> entries_per_backend(kBackends);
  for (const std::int32_t backend : before) ++entries_per_backend[static_cast<std::size_t>(backend)];
  CHECK(std::ranges::min(entries_per_backend) == 655);
  CHECK(std::ranges::max(entries_per_backend) == 656);

  double percent_disrupted = 0;  // entries that move although their backend remains
  for (std::int32_t removed = 0; removed < kBackends; ++removed) {
    auto remaining = backends;
    remaining[static_cast<std::size_t>(removed)].is_dead = true;
    const auto after = maglev_entries(kSize, remaining);
    for (std::size_t entry = 0; entry < kSize; ++entry)
      if (before[entry] != removed && before[entry] != after[entry]) percent_disrupted += 100.0 / kSize / kBackends;
  }
  CHECK(percent_disrupted == Approx(0.6).margin(0.2));
}

// Mirrokni, Thorup & Zadimoghaddam, "Consistent Hashing with Bounded Loads", 2016.
TEST_CASE("placement: no shard exceeds the load bound") {
  constexpr std::int32_t kShards = 100;
  constexpr std::int64_t kChunks = 16'000;
  constexpr double kBound = 1.25;
  const auto peak_to_mean = [&](std::string_view method) {
    const Placement rule(test::form(placement_forms, method), kBound);
    std::vector<double> chunks(kShards);
    for (const std::int32_t shard : rule.place(kChunks, shard_ids(0, kShards), {}))
      ++chunks[static_cast<std::size_t>(shard)];
    return std::ranges::max(chunks) * kShards / kChunks;
  };
  CHECK(peak_to_mean("ring points=1") <= kBound);
  CHECK(peak_to_mean("ring") <= kBound);
  CHECK(peak_to_mean("rendezvous") <= kBound);
}

TEST_CASE("placement: the balancer has MongoDB's migration threshold and concurrency limit") {
  constexpr std::int64_t kRange = 128;  // MB
  // Every second shard holds `excess` MB more than the others.
  const auto migrations = [&](std::size_t count, std::int64_t excess) {
    std::vector<BalancedShard> shards(count, BalancedShard{kRange});
    std::vector<BalancedRange> ranges;
    for (std::size_t i = 0; i < count; ++i) {
      if (i % 2 == 0) shards[i].size += excess;
      const auto begin = static_cast<std::int64_t>(i);
      ranges.push_back({{begin, begin + 1}, i});
    }
    return plan_moves(shards, ranges, {}, kRange).size();
  };
  CHECK(migrations(2, 383) == 0);
  CHECK(migrations(2, 384) == 1);
  for (const std::size_t shards : {3, 8, 9}) CHECK(migrations(shards, 100 * kRange) == shards / 2);
}

}  // namespace orrery::sharding
