// The rules of read models and relays, one node at a time on a fake context.
#include <catch2/catch.hpp>

#include "parts/data/feed.h"
#include "parts/data/key_value.h"
#include "parts/data/log_capture.h"
#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "patterns/registry.h"
#include "scenario/loader.h"
#include "support/fake_context.h"

namespace orrery::test {

namespace {

constexpr NodeId kReadSideStore{1};

// The node `it` of a scenario in which it follows the group `db`.
struct ReadSide {
  explicit ReadSide(const std::string& settings, const std::string& store = "kind: service, data: key-value",
                    std::uint64_t seed = 1)
      : scenario(load(settings, store)),
        run({"it"}, seed),
        node(run, NodeId{0}, [this] { return scenario.groups[0].kind->make(scenario.groups[0].values); }) {
    node.ctx.groups = {{"db", {kReadSideStore}}, {"news", {NodeId{2}}}};
    node.start();
  }
  static Scenario load(const std::string& settings, const std::string& store) {
    ScenarioText source;
    source.text = "orrery: 1\ntitle: Rules\nrun_for: 1s\nsystem:\n  it: { subscribes_to: db, " + settings +
                  " }\n  db: { " + store + " }\n  news: { kind: broker }\n";
    auto loaded = load_scenario_text(source, {});
    INFO((loaded ? std::string() : loaded.error().str()));
    REQUIRE(loaded);
    return *std::move(loaded);
  }
  // Position p holds version p + 1 of key 1.
  void deliver(std::int64_t from, std::int64_t next, std::int64_t first = 0) {
    std::vector<StoredEvent> events;
    Fetched fetched{from, next, next, nullptr};
    for (std::int64_t position = from; position < next; ++position) {
      events.push_back({KeyValueStore::kPut, 1, position + 1, position});
      fetched.places.push_back({position, {}});
    }
    fetched.events = std::make_shared<const std::vector<StoredEvent>>(std::move(events));
    fetched.first = first;
    node.receive(kReadSideStore, std::move(fetched));
  }
  // Delivers these changes, and lets the read model work on each.
  void project(std::int64_t from, std::int64_t next) {
    deliver(from, next);
    for (std::int64_t position = from; position < next; ++position) node.fire("projecting");
  }
  // Of the fetch that the latest handler sent.
  std::int64_t fetch_position() const {
    const auto fetches = node.sent<Fetch>();
    REQUIRE(fetches.size() == 1);
    return fetches[0].second.from;
  }
  std::int64_t count(const DomainEvent& event) const {
    return std::ranges::count(run.records, event.id(), &Record::name);
  }
  void restart(bool keep_disk = true) {
    node.crash();
    node.restart(keep_disk);
  }

  Scenario scenario;
  FakeRun run;
  FakeNode node;
};

const std::string kCapturingRelay = "kind: relay, publishes_to: news, reads: capture";

}  // namespace

TEST_CASE("a read model shows a change only once it is durable") {
  ReadSide view("kind: read-model");
  view.project(0, 2);
  CHECK(view.count(cqrs::kProjected) == 0);
  view.node.complete_sync();
  CHECK(view.count(cqrs::kProjected) == 2);
}

TEST_CASE("after a crash between its writes, a read model resumes where its checkpoint order says") {
  const auto [order, position] =
      GENERATE(table<std::string, std::int64_t>({{"with-view", 2}, {"after-view", 0}, {"before-view", 2}}));
  ReadSide view("kind: read-model, projection: { commit: " + order + " }");
  view.project(0, 2);
  view.node.complete_sync();
  view.restart();
  CHECK(view.fetch_position() == position);
  CHECK(view.count(cqrs::kProjected) == (order == "before-view" ? 0 : 2));
}

TEST_CASE("a read model stops at a poison change, or skips it") {
  const bool skips = GENERATE(true, false);
  ReadSide view(std::string("kind: read-model, projection: { poison_key: 1, on_failure: ") +
                (skips ? "skip }" : "block }"));
  view.project(0, 1);
  CHECK(view.count(consuming::kWorkFailed) == 1);
  if (skips) view.node.complete_sync();
  view.restart();
  CHECK(view.fetch_position() == (skips ? 1 : 0));
}

TEST_CASE("under random crashes, a read model with an atomic checkpoint applies each change once") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    ReadSide view("kind: read-model", "kind: service, data: key-value", seed);
    RandomStream random(seed, "test", "crashes");
    for (std::int64_t position = 0; position < 40;) {
      const std::int64_t next = position + random.between(1, 5);
      view.project(position, next);
      if (random.chance(0.6)) {
        view.node.complete_sync();
        position = next;
        continue;
      }
      view.node.crash(static_cast<std::size_t>(random.between(0, 1)));
      view.node.restart();
      position = view.fetch_position();
    }
    INFO("seed " << seed);
    REQUIRE(view.count(cqrs::kProjected) > 0);
    for (const Record& record : view.run.records)
      if (record.name == cqrs::kProjected.id()) CHECK(record.a == record.c);
  }
}

TEST_CASE("a relay without an offset resumes at the slot, at the end, or with a snapshot") {
  const std::string choice = GENERATE("slot", "latest", "snapshot");
  ReadSide relay(kCapturingRelay + ", on_missing_offset: " + choice);
  CHECK(relay.fetch_position() == 0);
  relay.restart(false);
  if (choice != "latest") relay.deliver(0, 0, 30);
  CHECK(relay.fetch_position() == (choice == "slot" ? 30 : choice == "latest" ? kFeedEnd : 0));
  CHECK(relay.node.sent<BeginSnapshot>().size() == (choice == "snapshot" ? 1 : 0));
}

TEST_CASE("a relay whose position is gone stops, continues at the slot, or takes a snapshot") {
  const std::string choice = GENERATE("fail", "slot", "snapshot");
  ReadSide relay(kCapturingRelay + ", on_lost_position: " + choice);
  relay.deliver(0, 10);
  relay.deliver(10, 10, 30);
  CHECK(relay.count(cqrs::kPositionGone) == (choice == "fail" ? 1 : 0));
  if (choice == "fail")
    CHECK(relay.node.sent<Fetch>().empty());
  else
    CHECK(relay.fetch_position() == (choice == "slot" ? 30 : 0));
}

TEST_CASE("a relay confirms to a database only what it has saved") {
  ReadSide relay(kCapturingRelay, "kind: database");
  relay.node.receive(kReadSideStore, Fetched{0, 8, 8, std::make_shared<const std::vector<StoredEvent>>()});
  relay.node.fire("position-due");
  CHECK(relay.node.sent<ConfirmRead>().empty());
  relay.node.complete_sync();
  REQUIRE(relay.node.sent<ConfirmRead>().size() == 1);
  CHECK(relay.node.sent<ConfirmRead>()[0].second.to == 8);
}

TEST_CASE("the deleted part of a store's feed does not return after a restart for a follower that confirmed late") {
  FakeRun run({"db", "fast", "slow"});
  const NodeKind& service = *find_node_kind("service");
  FakeNode db(run, NodeId{0}, [&] { return service.make({*service.parameters, {{"data", "key-value"}}}); });
  db.start();
  db.receive(NodeId{1}, ConfirmRead{8});
  db.complete_sync();
  db.receive(NodeId{2}, ConfirmRead{3});
  db.complete_sync();
  db.crash();
  db.restart();
  db.receive(NodeId{2}, Fetch{0, 10, Duration()});
  CHECK(db.sent<Fetched>().at(0).second.first == 8);
}

TEST_CASE("a relay does not save a position before the topic has its changes") {
  ReadSide relay(kCapturingRelay);
  relay.deliver(0, 3);
  relay.node.fire("position-due");
  CHECK(relay.node.ctx.syncs_asked.empty());
  relay.restart();
  CHECK(relay.fetch_position() == 0);
}

}  // namespace orrery::test
