// Shards, routers and a directory in a World: the right ones pass every checker whatever fails while data moves, and
// each checker catches the mistake that it is there for.
#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <catch2/catch.hpp>

#include "parts/calls/call_events.h"
#include "parts/kit/client_records.h"
#include "parts/kit/no_lost_writes.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/service_events.h"
#include "parts/server/server.h"
#include "parts/sharding/sharding_events.h"
#include "patterns/sharding/redis/redis_shard.h"
#include "patterns/sharding/replica_shard.h"
#include "patterns/sharding/shard.h"
#include "patterns/sharding/shard_mutants.h"
#include "patterns/sharding/sharding_checkers.h"
#include "support/fake_context.h"
#include "support/mutant_run.h"
#include "support/suite.h"

namespace orrery::test {

using namespace sharding;

namespace {

// Few keys, so that each is written all the time, while a shard comes and another goes.
constexpr std::string_view kUnderLoad = R"(orrery: 1
title: Data moves under load
run_for: 4s
system:
  user:
    kind: client
    count: 3
    arrivals: poisson rate=200/s
    keys: uniform items=60
    mix: { get: 40%, put: 35%, add: 20%, get-many: 3%, count: 2% }
    calls: { router: { timeout: 3s, balance: own } }
  router:
    kind: shard-router
    count: 3
    directory: directory
    calls: { shard: { deadline: 2s, timeout: 100ms, retry: { max_attempts: 30, backoff: 5ms..50ms, jitter: full } } }
  shard: { kind: SHARD, directory: directory, copy: { batch: 8KiB }, deduplicate: true }
  directory: { kind: shard-directory, shards: shard, members: 3, placement: slots, chunks: 16, items: 1000, value_size: 1KiB }
faults:
  - { at: 500ms, add-shard: LAST }
  - { at: 2s, remove-shard: shard-1 }
FAULTS)";

std::string under_load(std::string_view faults = {}, std::string_view shard = "shard, count: 4, delete_after: 200ms",
                       std::string_view last = "shard-4") {
  std::string text(kUnderLoad);
  for (const auto& [gap, filling] :
       {std::pair<std::string_view, std::string_view>{"SHARD", shard}, {"LAST", last}, {"FAULTS", faults}})
    text.replace(text.find(gap), gap.size(), filling);
  return text;
}

constexpr std::string_view kNemesis =
    "nemesis: { profile: hostile, during: 300ms..3500ms, of: shard and router and directory, rate: 300/min, lasts: "
    "20ms..300ms }\n";
constexpr std::string_view kReplicas = "replica-shard, count: 12, replication_factor: 3";

}  // namespace

TEST_CASE("shards that move their data under load break nothing, and put every checker to the test") {
  CHECK(broken<Shard>("shard", under_load(), true).empty());
}

TEST_CASE("changes of the map that reach a router or a shard after its restart do no harm", "[slow]") {
  const std::string text = under_load(R"(  - { at: 0s, delay: directory -> router and shard, by: 60ms }
  - { every: 170ms, crash: any router, for: 1ms }
  - { every: 430ms, crash: any shard, for: 1ms }
)");
  for (std::uint64_t seed = 1; seed <= 10; ++seed) CHECK(broken<Shard>("shard", text, false, seed).empty());
}

TEST_CASE("forty seeds of random faults while data moves lose nothing (swept)") {
  const std::string text = under_load(kNemesis);
  for (std::uint64_t seed = 1; seed <= test::last_seed(40); ++seed) {
    INFO("seed " << seed);
    CHECK(broken<Shard>("shard", text, false, seed) == std::vector<std::string>());
  }
}

namespace {

// Answers for keys that it has handed over.
class ServesAll final : public Shard {
 public:
  using Shard::Shard;

 private:
  bool serves(std::int64_t) const override { return true; }
};

// A router that responds as soon as one key is read.
class GathersOneKey final : public Node {
 public:
  explicit GathersOneKey(const ParameterValues&) {}
  void on_start(Context&) override {}
  void on_timer(Context&, TimerId) override {}
  void on_message(Context& ctx, const Envelope& envelope) override {
    server_.on_message(ctx, envelope, [&](const ServiceCall& call) {
      const bool reads_many = call.operation.what == store_operations::kGetMany;
      server_.respond(ctx, envelope.from(),
                      {call.from, Result(reads_many ? AnswerStatus::ok : AnswerStatus::failed, 1)});
    });
  }

 private:
  Server server_;
};

}  // namespace

TEST_CASE("a checker catches a router that responds before all shards have") {
  CHECK(broken<GathersOneKey>("router", under_load()) == std::vector<std::string>{"all-keys-read"});
}

TEST_CASE("checkers catch a shard that serves what it has handed over, never pauses, or forgets what it has done",
          "[slow]") {
  const auto catches = [](const std::vector<std::string>& broken, std::string_view name) {
    return std::find(broken.begin(), broken.end(), name) != broken.end();
  };
  const auto serving = broken<ServesAll>("shard", under_load());
  CHECK(catches(serving, "one-owner"));
  CHECK(catches(serving, "no-lost-writes"));
  // The directory's word takes its time, and answers come too late for those who wait for them.
  const std::string slow_news = under_load("  - { during: 0s..4s, delay: directory -> shard, by: 20ms }\n");
  CHECK(broken<Shard>("shard", slow_news).empty());
  CHECK(catches(broken<NeverPauses>("shard", slow_news), "no-lost-writes"));
  const std::string late_answers =
      under_load("  - { during: 1s..2s, delay: shard -> router, by: uniform 80ms..150ms }\n");
  CHECK(broken<Shard>("shard", late_answers).empty());
  CHECK(catches(broken<ForgetsEffects>("shard", late_answers), "no-duplicate-writes"));
}

TEST_CASE("replica sets move their data under load, whoever fails, and lose nothing (swept)", "[slow]") {
  CHECK(broken<ReplicaShard>("shard", under_load({}, kReplicas, "shard-10"), true).empty());
  const std::string text = under_load(kNemesis, kReplicas, "shard-10");
  for (std::uint64_t seed = 1; seed <= test::last_seed(40); ++seed) {
    INFO("seed " << seed);
    CHECK(broken<ReplicaShard>("shard", text, false, seed) == std::vector<std::string>());
  }
}

TEST_CASE("the slots of a Redis Cluster move under load, and nobody gets a wrong answer while no node fails") {
  const std::string text = under_load({}, "shard, count: 4, hand_over: redis");
  CHECK(broken<RedisShard>("shard", text, true).empty());
}

// A master that dies loses what was not on its disk, as Redis' does: here it does not.
TEST_CASE("forty seeds of trouble with the network while slots of a Redis Cluster move lose nothing (swept)") {
  const std::string text = under_load(
      "nemesis: { profile: hostile, kinds: [pause, slow, stall, isolate, partition, loss, delay, duplicate, reorder], "
      "during: 300ms..3500ms, of: shard and router and directory, rate: 300/min, lasts: 20ms..300ms }\n"
      "expect: [{ invariants: all }, { metric: stale_reads, of: user, is: 0% }]\n"
      "accept: [failed requests]\n",
      "shard, count: 4, hand_over: redis");
  const auto scenario = load_scenario_text({text, "test.yaml", "test.yaml", "", "."});
  REQUIRE(scenario);
  for (std::uint64_t seed = 1; seed <= test::last_seed(40); ++seed) {
    INFO("seed " << seed);
    const auto result = launch([&] { return run_scenario(*scenario, {.seed = seed, .until = {}, .sinks = {}}); });
    REQUIRE(result);
    CHECK(verdict_of(*result) == Verdict::held);
  }
}

TEST_CASE("checkers catch a second owner and a lost write") {
  const NodeId user{0}, one{1}, two{2}, directory{3};
  FakeRun run({"user", "shard-1", "shard-2", "directory"});
  OneOwner owner({one, two}, {directory});
  NoLostWrites lost({user});
  for (Checker* checker : std::initializer_list<Checker*>{&owner, &lost}) run.add_sink(*checker);
  FakeContext client(run, user), first(run, one), second(run, two), placing(run, directory);
  placing.record(kPlaced, one, 0, 10, 1);
  first.record(kStored, kNoNode, 7, 7, 1);
  placing.record(kPlaced, two, 5, 10, 2);
  second.record(kStored, kNoNode, 7, 7, 2);
  CHECK(owner.violations().empty());
  first.record(kStored, kNoNode, 7, 7, 1);
  CHECK(owner.violations().size() == 1);

  client.complete(client.invoke(client_history::kPut, 7, 70), Outcome::ok, 70, 5);
  client.complete(client.invoke(client_history::kGet, 7, 0), Outcome::ok, 70, 5);
  CHECK(lost.violations().empty());
  client.complete(client.invoke(client_history::kGet, 7, 0), Outcome::ok, 0, 4);
  CHECK(lost.violations().size() == 1);
}

// A leader that was away when its set gave the key away finds writes from before in its log.
TEST_CASE("a node of a replica set may be late with a write of its set, and may not make a new one") {
  const NodeId one{0}, other{1}, next{2}, directory{4};
  FakeRun run({"shard-1", "shard-2", "shard-3", "shard-4", "directory"});
  OneOwner owner({one, other, next, NodeId{3}}, {directory}, 2);
  run.add_sink(owner);
  FakeContext late(run, one), leader(run, other), placing(run, directory);
  placing.record(kPlaced, one, 0, 10, 1);
  leader.record(kStored, kNoNode, 7, 7, 3);
  placing.record(kPlaced, next, 0, 10, 2);
  late.record(kStored, kNoNode, 7, 7, 3);
  CHECK(owner.violations().empty());
  late.record(kStored, kNoNode, 7, 7, 4);
  CHECK(owner.violations().size() == 1);
}

TEST_CASE("checkers catch what the directory and those who call must not do") {
  const auto breaches = [](Checker& checker, const std::vector<Recorded>& events) {
    FakeRun run({"directory", "shard-1", "shard-2"});
    run.add_sink(checker);
    FakeContext ctx(run, NodeId{0});
    for (const Recorded& event : events) ctx.record(event.event, event.peer, event.a, event.b, event.c);
    return checker.violations().size();
  };
  const NodeId self{0}, one{1}, two{2};
  NeedlessMoves moves({self});
  CHECK(breaches(moves, {{kPlaced, one, 0, 10, 1},
                         {kReshardingBegan, kNoNode, 1, 2, 50},
                         {kPlaced, two, 0, 5, 2},
                         {kPlaced, one, 0, 5, 3},
                         {kPlaced, one, 5, 10, 4}}) == 2);
  NeedlessMoves ordered({self});
  CHECK(breaches(ordered, {{kPlaced, one, 0, 10, 1},
                           {kReshardingBegan, kNoNode, 1, 2, 50},
                           {kMoveOrdered, two, 0, 5, 2},
                           {kMoveOrdered, one, 0, 5, 4},
                           {kPlaced, two, 0, 5, 3},
                           {kPlaced, one, 0, 5, 5}}) == 1);
  LoadBound bound({self}, 1.25, 10);
  CHECK(breaches(bound, {{kPlaced, one, 0, 8, 1}, {kPlaced, two, 8, 10, 1}, {kReshardingEnded, kNoNode, 1, 0, 0}}) ==
        1);
  BytesReconcile bytes({self});
  CHECK(breaches(bytes, {{kBatchSent, one, 100, 1, 0}, {kBatchReceived, self, 99, 1, 0}}) == 1);
  RedirectsBounded redirects({self}, {one});
  CHECK(breaches(redirects, {{calls::kRedirected, one, 7, 1, 0}, {calls::kRedirected, one, 7, 1, 0}}) == 1);
}

}  // namespace orrery::test
