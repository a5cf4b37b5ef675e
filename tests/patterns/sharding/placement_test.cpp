#include "patterns/sharding/placement.h"

#include <algorithm>
#include <numeric>

#include <catch2/catch.hpp>

#include "base/core/parameters.h"
#include "parts/services/form.h"

namespace orrery::test {

using namespace sharding;

namespace {

std::vector<std::int32_t> first(std::int32_t count) {
  std::vector<std::int32_t> shards(static_cast<std::size_t>(count));
  std::iota(shards.begin(), shards.end(), 0);
  return shards;
}

Placement placement(std::string_view text) { return Placement(form(placement_forms, text), 0); }

}  // namespace

TEST_CASE("a piece moves to the new shard or not at all, unless it is placed by modulo") {
  for (const std::string_view text : {"ranges", "slots", "ring", "rendezvous", "jump"}) {
    const Placement rule = placement(text);
    std::vector<std::int32_t> before = rule.place(1000, first(3), {});
    for (std::int32_t shards = 4; shards <= 12; ++shards) {
      const auto after = rule.place(1000, first(shards), before);
      for (std::size_t piece = 0; piece < after.size(); ++piece)
        if (after[piece] != before[piece]) REQUIRE(after[piece] == shards - 1);
      before = after;
    }
  }
}

TEST_CASE("when a shard goes only its pieces move") {
  for (const std::string_view text : {"ranges", "slots", "ring", "rendezvous"}) {
    const Placement rule = placement(text);
    const auto before = rule.place(1000, first(6), {});
    const std::vector<std::int32_t> left{0, 1, 3, 4, 5};
    const auto after = rule.place(1000, left, before);
    for (std::size_t piece = 0; piece < after.size(); ++piece)
      REQUIRE((before[piece] == 2 ? after[piece] != 2 : after[piece] == before[piece]));
  }
}

}  // namespace orrery::test
