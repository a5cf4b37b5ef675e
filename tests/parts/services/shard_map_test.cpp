#include "parts/data/shard_map.h"

#include <vector>

#include <catch2/catch.hpp>

#include "support/property.h"

namespace orrery::test {

namespace {

constexpr NodeId kOwnerA{1}, kOwnerB{2}, kOwnerC{3};

struct Naive {
  NodeId owner = kOwnerA;
  std::int64_t epoch = 0;
};

}  // namespace

TEST_CASE("a range that is assigned is cut out of the entries that it crosses") {
  ShardMap map(100, kOwnerA);
  map.assign({40, 60}, kOwnerB, 1);
  CHECK(std::vector<ShardMap::Entry>(map.entries().begin(), map.entries().end()) ==
        std::vector<ShardMap::Entry>{
            {{0, 40}, kOwnerA, kNoNode, 0}, {{40, 60}, kOwnerB, kNoNode, 1}, {{60, 100}, kOwnerA, kNoNode, 0}});
  CHECK(map.epoch() == 1);
}

TEST_CASE("an older news of a range never replaces a newer") {
  ShardMap map(100, kOwnerA);
  map.assign({40, 60}, kOwnerB, 5);
  CHECK(map.learn({{50, 80}, kOwnerC, kNoNode, 4}));
  CHECK(map.owner(59) == kOwnerB);
  CHECK(map.owner(60) == kOwnerC);
  CHECK_FALSE(map.learn({{50, 80}, kOwnerA, kNoNode, 4}));
}

TEST_CASE("copies of a map change without one another") {
  ShardMap map(1000, kOwnerA);
  for (std::int64_t from = 0; from < 1000; ++from) map.assign({from, from + 1}, kOwnerB, from + 1);
  ShardMap copy = map;
  copy.believe({10, 12}, kOwnerC);
  map.assign({500, 501}, kOwnerA, 2000);
  CHECK(copy.owner(11) == kOwnerC);
  CHECK(map.owner(11) == kOwnerB);
  CHECK(copy.owner(500) == kOwnerB);
  CHECK(copy.entries().size() == 1000);
}

TEST_CASE("a map answers as a list of all positions does, whatever it learns") {
  holds([](const std::vector<std::tuple<std::uint8_t, std::uint8_t, std::uint8_t>>& news) {
    ShardMap map(256, kOwnerA);
    std::vector<Naive> naive(256);
    for (const auto& [from, length, epoch] : news) {
      const ShardMap::Range range{from, std::min<std::int64_t>(256, from + length + 1)};
      const NodeId owner{epoch % 5u};
      map.learn({range, owner, kNoNode, epoch});
      for (auto position = range.from; position < range.to; ++position)
        if (Naive& known = naive[static_cast<std::size_t>(position)]; epoch > known.epoch) known = {owner, epoch};
    }
    std::int64_t reached = 0;
    for (const ShardMap::Entry& entry : map.entries()) {
      RC_ASSERT(entry.range.from == reached);
      reached = entry.range.to;
    }
    RC_ASSERT(reached == 256);
    for (std::size_t i = 0; i < naive.size(); ++i) {
      RC_ASSERT(map.owner(static_cast<std::int64_t>(i)) == naive[i].owner);
      RC_ASSERT(map.at(static_cast<std::int64_t>(i)).epoch == naive[i].epoch);
    }
  });
}

}  // namespace orrery::test
