// What the directory does with an operator's orders.
#include <optional>

#include <catch2/catch.hpp>

#include "parts/sharding/sharding_events.h"
#include "patterns/sharding/directory.h"
#include "support/fake_context.h"

namespace orrery::test {

using namespace sharding;

namespace {

constexpr NodeId kOne{0}, kTwo{1}, kThree{2};

// Of three shards, the first two of which have data, unless it is said otherwise.
struct Directory {
  explicit Directory(std::string_view placement, std::uint32_t shards = 3, std::string_view members = "2",
                     std::string_view pieces = "4")
      : run(std::vector<std::string>(shards + 1, "node")),
        values(ShardDirectory::parameters,
               {{"shards", "shard"}, {"members", members}, {"chunks", pieces}, {"placement", placement}}),
        node(run, NodeId{shards}, [this] { return std::make_unique<ShardDirectory>(values); }) {
    for (std::uint32_t shard = 0; shard < shards; ++shard) node.ctx.groups["shard"].push_back(NodeId{shard});
    node.start();
    node.receive(kOne, AskMap{.is_new_life = true, .replicas = 1});
    node.complete_sync();
  }
  // Why it is not carried out.
  std::optional<Refused> order(Name what, NodeId shard, std::int64_t key = 0) {
    node.receive(kOne, ShardOrder{what, shard, key, ++orders});
    for (const Effect& effect : node.ctx.effects)
      if (const auto* event = std::get_if<Recorded>(&effect); event != nullptr && event->event == kOrderRefused)
        return static_cast<Refused>(event->c);
    return std::nullopt;
  }

  FakeRun run;
  const ParameterValues values;
  FakeNode node;
  std::int64_t orders = 0;
};

std::int64_t key_in(std::int64_t piece) {
  std::int64_t key = 1;
  while (Keyspace{.pieces = 4}.position(key) != piece) ++key;
  return key;
}

}  // namespace

TEST_CASE("the directory says why it does not carry out an order") {
  Directory modulo("modulo");
  CHECK(modulo.order(kAddShard, kOne) == Refused::has_data);
  CHECK(modulo.order(kRemoveShard, kThree) == Refused::has_none);
  CHECK(modulo.order(kRemoveShard, kOne) == Refused::only_the_last_can_go);
  CHECK(modulo.order(kMoveRange, kTwo, 1) == Refused::is_computed);
  CHECK(modulo.order(kSplitRange, kTwo, 1) == Refused::cuts_no_ranges);
  CHECK(modulo.order(kRemoveShard, kTwo) == std::nullopt);
  CHECK(modulo.order(kRemoveShard, kOne) == Refused::is_the_last);

  Directory slots("slots");
  CHECK(slots.order(kMoveRange, kThree, 1) == Refused::has_none);
  CHECK(slots.order(kMoveRange, kOne, key_in(0)) == Refused::has_the_key);
}

TEST_CASE("a piece that an operator moves waits until both shards are free") {
  Directory slots("slots");
  CHECK(slots.order(kMoveRange, kTwo, key_in(0)) == std::nullopt);
  CHECK(slots.node.recorded(kMoveOrdered));
  CHECK(slots.order(kMoveRange, kTwo, key_in(1)) == std::nullopt);
  CHECK_FALSE(slots.node.recorded(kMoveOrdered));
  while (slots.node.sent<RangeTold>().empty()) slots.node.complete_sync();
  slots.node.receive(kOne, CommitMove{slots.node.sent<RangeTold>().front().second.entry});
  CHECK(slots.node.recorded(kMoveOrdered));
}

TEST_CASE("what is on its way to a new shard goes there, also where more shards come meanwhile") {
  Directory slots("slots", 50, "40", "1000");
  for (std::uint32_t shard = 40; shard < 50; ++shard) {
    INFO("shard " << shard);
    CHECK(slots.order(kAddShard, NodeId{shard}) == std::nullopt);
    CHECK_FALSE(slots.node.recorded(kMoveCancelled));
  }
}

}  // namespace orrery::test
