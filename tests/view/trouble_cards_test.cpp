// Outages, missing quorums and partitions without a leader on the cards, against what the run's nodes then do.
#include <algorithm>
#include <random>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "scenario/load.h"
#include "support/traced_run.h"
#include "view/scene/card_drawing.h"
#include "view/scene_checks.h"

namespace orrery::scene::trouble_tests {
namespace {

using Catch::Contains;

struct TroubledRun {
  test::TemporaryFolder folder;
  run_file::RunFile file;
  Scene scene{file};
  run_file::FrameReader frames{file};
  Instant time;
  Content content;

  explicit TroubledRun(const Scenario& scenario) : file(record(scenario)) {}
  explicit TroubledRun(const std::string& text) : TroubledRun(test::load("orrery: 1\ntitle: Trouble\n" + text)) {}
  run_file::RunFile record(const Scenario& scenario) const {
    test::run_traced(scenario, 1, folder.file("run.orrery"));
    return test::open_run(folder.file("run.orrery"));
  }

  TroubledRun& at(std::int64_t ms) {
    time = Instant::at(Duration::milliseconds(ms));
    content = scene.reader().at(frames.at(time));
    return *this;
  }
  NodeId node(const std::string& name) const { return file.find_node(name).value_or(kNoNode); }
  const Card& card(const std::string& name) const { return content.nodes.at(index(node(name))); }
  std::string text(const std::string& name) const { return card_text(name, card(name)); }
  // The texts that the scene has room for.
  std::string drawn(const View& view = {}) {
    const picture::Diagram diagram = scene.draw(content, time, view);
    CHECK(test::unreadable_in(diagram, time) == test::Findings{});
    std::string all;
    for (const picture::Shape& shape : diagram.shapes)
      if (!shape.text.empty()) all.append(shape.text).append(" ");
    return all;
  }
  std::vector<std::string> red_cells(const std::string& name) const {
    std::vector<std::string> names;
    for (const Part& part : card(name).parts)
      for (const Item& item : part.items)
        if (item.colour.ink == Ink::refusing) names.push_back(item.text);
    return names;
  }
};

std::string ring(const std::string& store, const std::string& policies, const std::string& faults) {
  return fmt::format(R"(run_for: 3s
system:
  user: {{ kind: client, arrivals: poisson rate=600/s, keys: uniform items=5000, mix: {{ get: 50%, put: 50% }},
          calls: {{ store: {{ timeout: 300ms, balance: random{} }} }} }}
  store: {{ kind: quorum-store, timeout: 100ms, {} }}
faults: [{}]
)",
                     policies, store, faults);
}

std::string kafka(const std::string& brokers, const std::string& faults, const std::string& topic = "") {
  return fmt::format(R"(run_for: 8s
system:
  shop: {{ kind: publisher, publishes_to: kafka{2}, arrivals: poisson rate=20/s, acks: all }}
  kafka: {{ kind: broker, session: 2s, heartbeat: 300ms, initial_delay: 100ms, {0},
           calls: {{ kraft: {{ timeout: 500ms, balance: leader }} }} }}
  kraft: {{ kind: controller, count: 3 }}
  billing: {{ kind: consumer, subscribes_to: kafka{2}, start_from: earliest }}
faults: [{1}]
)",
                     brokers, faults, topic);
}

TEST_CASE("trouble cards: an outage without traffic is shown until the last frame of its run") {
  TroubledRun run(test::scenario_of("strangler-fig/first-migration"));
  for (const std::int64_t ms : {19'000, 20'000}) {
    CHECK(run.at(ms).card("checkout-1").state.text == "returns errors");
    CHECK_THAT(run.text("checkout-1"), Contains("rolled back") && Contains("gets no users"));
    CHECK_THAT(run.text("catalog-1"), !Contains("returns errors"));
    CHECK_THAT(run.drawn({1024, 200}), Contains("returns errors"));
  }
  CHECK_THAT(run.at(14'000).text("checkout-1"), !Contains("returns errors"));
}

TEST_CASE("trouble cards: an outage is the state of a node in any role, and shows on the card of its group") {
  for (const std::string kind : {"service", "database", "raft", "quorum-store"}) {
    INFO(kind);
    TroubledRun run(fmt::format(R"(run_for: 3s
system: {{ idle: {{ kind: {}, count: 3 }} }}
faults: [{{ at: 1s, outage: idle, for: 1s }}]
)",
                                kind));
    for (const Card& card : run.at(1500).content.nodes) CHECK(card.state.fact == Fact::outage);
    CHECK_THAT(run.drawn({.is_open = {{"idle", false}}}), Contains("returns errors"));
    CHECK_THAT(run.at(2500).drawn(), !Contains("returns errors"));
  }
}

TEST_CASE("trouble cards: the card of a replica set names a follower that is in an outage") {
  const SceneGroup group{
      .name = "shard", .nodes = {NodeId{0}, NodeId{1}, NodeId{2}}, .names = {"shard-1", "shard-2", "shard-3"}};
  const Content content{.nodes = {{{"leader", Ink::in_charge}}, {{"returns errors", Ink::refusing, Fact::outage}}, {}}};
  CHECK(card_text("Set 1", card_of({"Set 1", {NodeId{0}, NodeId{1}}}, group, content)) ==
        "Set 1: shard-1 leads; shard-2 returns errors");
}

TEST_CASE("trouble cards: a node says how many replicas it needs and reaches") {
  const std::string two_down = "{ at: 1s, crash: store-1 }, { at: 2s, crash: store-2 }";
  const auto check = [&](const std::string& scenario, const std::string& words) {
    INFO(scenario);
    TroubledRun run(scenario);
    CHECK_THAT(run.at(1500).text("store-3"), !Contains("replicas"));
    CHECK_THAT(run.at(2500).text("store-3"), Contains(words));
    CHECK_THAT(run.drawn({.is_open = {{"store", true}}}), Contains(words));
    CHECK_THAT(card_text("store", run.content.groups.at("store")), Contains(words));
  };
  const auto alone = [&](const std::string& store) {
    return fmt::format("run_for: 3s\nsystem: {{ store: {{ {} }} }}\nfaults: [{}]", store, two_down);
  };
  check(ring("count: 3", "", two_down), "needs 2 of 3 replicas, reaches 1");
  check(ring("count: 3, reads: 1", "", two_down), "needs 2 of 3 replicas for writes, reaches 1");
  check(ring("count: 3, like: cassandra", ", consistency: QUORUM", two_down), "needs 2 of 3 replicas, reaches 1");
  check(alone("kind: database, count: 3, commit: synchronous"), "needs 2 of 3 replicas, reaches 1");
  check(alone("kind: raft, count: 3"), "needs 2 of 3 replicas, reaches 1");
  check(alone("kind: raft, count: 5, initial_members: 3"), "needs 2 of 3 replicas, reaches 1");
  CHECK_THAT(TroubledRun(ring("count: 3, like: cassandra", ", consistency: ONE", two_down)).at(2500).text("store-3"),
             !Contains("replicas"));
}

TEST_CASE("trouble cards: only the minority of a partition lacks its quorum") {
  TroubledRun run(
      test::scenario_of("leader-election/majority-partition", {{"system.client.arrivals", "poisson rate=10/s"}}));
  run.at(4000);
  const auto warns = [](const Card& card) {
    return card_text("", card).find("needs 3 of 5 replicas, reaches 2") != std::string::npos;
  };
  CHECK(std::ranges::count_if(run.content.nodes, warns) == 2);
  CHECK_FALSE(warns(run.content.groups.at("server")));
}

TEST_CASE("trouble cards: the nodes of random rings warn exactly if their calls fail", "[slow]") {
  std::minstd_rand random(1);
  const auto up_to = [&](std::uint64_t most) { return 1 + random() % most; };
  int warned = 0, spared = 0;
  for (int trial = 0; trial < 16; ++trial) {
    const std::uint64_t count = 2 + up_to(3), replicas = 1 + up_to(count - 1), down = up_to(2);
    const std::uint64_t reads = up_to(replicas), writes = up_to(replicas);
    const std::string scenario = ring(
        fmt::format("count: {}, replication_factor: {}, reads: {}, writes: {}", count, replicas, reads, writes), "",
        down == 1 ? "{ at: 1s, crash: store-1 }" : "{ at: 1s, crash: store-1 }, { at: 1s, pause: store-2, for: 5s }");
    INFO(scenario);
    TroubledRun run(scenario);
    for (const Traffic& calls : run.at(2900).content.traffic) {
      if (calls.from != run.node("user-1") || !run.frames.at(run.time).state.nodes[index(calls.to)].up ||
          (down == 2 && calls.to == run.node("store-2")))
        continue;
      const std::string text = card_text("", run.content.nodes[index(calls.to)]);
      INFO(text);
      const bool warns = text.find("needs") != std::string::npos;
      ++(warns ? warned : spared);
      CHECK(warns == (calls.failed > 0));
      CHECK((warns && text.find(" for ") == std::string::npos) == (calls.failed == calls.ended));
    }
  }
  CHECK(warned > 5);
  CHECK(spared > 5);
}

TEST_CASE("trouble cards: a partition without a leader is marked at its broker and its consumer") {
  TroubledRun run(kafka("count: 6, partitions: 12, replication_factor: 3", "{ at: 3s, crash: kafka-3 }"));
  for (const std::string name : {"kafka-3", "billing-1"}) {
    CHECK(run.at(4000).red_cells(name) == std::vector<std::string>{"P2", "P8"});
    CHECK_THAT(run.text(name), Contains("P2 and P8 have no leader, but kafka-4 or kafka-5 can take over"));
    for (const std::int64_t ms : {2900, 7000}) {
      CHECK(run.at(ms).red_cells(name).empty());
      CHECK_THAT(run.text(name), !Contains("no leader"));
    }
  }
  CHECK_THAT(run.at(4000).drawn(), Contains("have no leader"));
  CHECK_THAT(run.text("kafka-2"), Contains("2 of 3 replicas reachable"));
  CHECK_THAT(run.text("kafka-4"), Contains("3 of 3 replicas in sync"));
}

TEST_CASE("trouble cards: a partition says why no replica can take over") {
  const std::string pair = "count: 2, partitions: 1, replication_factor: 2";
  const std::string lagging = "{ at: 2s, crash: kafka-2, for: 4s }, { at: 5500ms, crash: kafka-1 }";
  TroubledRun run(kafka(pair + ", min_in_sync: 2", lagging));
  CHECK_THAT(run.at(3000).text("kafka-1"), Contains("needs 2 of 2 replicas, reaches 1"));
  CHECK_THAT(run.at(5800).text("billing-1"), Contains("P0 has no leader, and no other replica is running"));
  CHECK_THAT(run.at(7900).text("billing-1"), Contains("P0 has no leader, and no other replica is in sync"));
  CHECK_THAT(TroubledRun(kafka(pair + ", unclean_election: true", lagging)).at(6100).text("billing-1"),
             Contains("but kafka-2 can take over"));
}

TEST_CASE("trouble cards: the first replica that a random topic names does take over") {
  std::minstd_rand random(1);
  int takeovers = 0;
  for (int trial = 0; trial < 8; ++trial) {
    const std::uint64_t count = 3 + random() % 4, replicas = 2 + random() % 2, victim = 1 + random() % count;
    const std::string scenario =
        kafka(fmt::format("count: {0}, topics: [a, b], partitions: {0}, replication_factor: {1}", count, replicas),
              fmt::format("{{ at: 3s, crash: kafka-{} }}", victim), "/b");
    INFO(scenario);
    TroubledRun run(scenario);
    run.at(3500);
    for (const auto& [led, details] :
         run.file.events_of(RecordKind::event, name_id("partition_led"), RecordId{1}, 100)) {
      if (led.time < run.time) continue;
      ++takeovers;
      CHECK_THAT(run.text(fmt::format("kafka-{}", victim)),
                 Contains(fmt::format("P{} of {} has no leader, but {} ", led.a / 2, led.a % 2 == 0 ? "a" : "b",
                                      run.file.node_name(led.node))));
    }
  }
  CHECK(takeovers == 16);
}

}  // namespace
}  // namespace orrery::scene::trouble_tests
