// What the pictures of a topic take from the history of its logs.
#include "view/patterns/publish_subscribe/topic_model.h"

#include <catch2/catch.hpp>

#include "support/traced_run.h"
#include "view/record_feed.h"

namespace orrery::picture::diagrams {
namespace {

// The model of the group `news`, with one reader.
struct TopicRun {
  explicit TopicRun(const std::string& text)
      : scenario(load(text)),
        file(record()),
        system(system_of(scenario.groups.front().values)),
        model(system, file.info(), *system.find("news"), "") {
    RecordFeed(file, TopicModel::events(), TopicModel::kinds()).read_all([&](const run_file::Event& event) {
      model.follow(event.record);
    });
  }

  static Scenario load(const std::string& text) {
    ScenarioText source;
    source.text = "orrery: 2\ntitle: A topic\n" + text;
    source.shown_name = source.name = "test.yaml";
    auto loaded = load_scenario_text(source, {});
    if (!loaded) FAIL(loaded.error().str());
    return *std::move(loaded);
  }
  run_file::RunFile record() const {
    test::run_traced(scenario, 1, folder.file("run.orrery"));
    return test::open_run(folder.file("run.orrery"));
  }
  Record first(RecordKind kind, NameId name = kNoName) const {
    return file.events_of(kind, name, RecordId{1}, 1).at(0).record;
  }
  const TopicModel::Reader& reader() const { return model.readers().at(0); }

  test::TemporaryFolder folder;
  Scenario scenario;
  run_file::RunFile file;
  const SystemGraph& system;
  TopicModel model;
};

TEST_CASE("topic model: the first message is no lag until it is committed") {
  const TopicRun run(R"(
run_for: 2s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=1/s }
  news: { kind: broker, partitions: 1, initial_delay: 100ms }
  post: { kind: consumer, subscribes_to: news, start_from: earliest }
)");
  const RecordId stored = run.first(RecordKind::event, pubsub::kMessageStored.id()).id;
  const auto commits = run.file.events_of(RecordKind::event, pubsub::kCommittedTo.id(), stored, 1);
  CHECK(run.model.lag(run.reader(), stored) == 0);
  CHECK(run.model.lag(run.reader(), commits.at(0).record.id) > 0);
}

TEST_CASE("topic model: a topic that loses its disk has no backlog") {
  const TopicRun run(R"(
run_for: 3s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=20/s }
  news: { kind: topic }
  post: { kind: subscriber, subscribes_to: news }
faults:
  - { at: 500ms, crash: post }
  - { at: 2s, crash: news, disk: lose, for: 100ms }
)");
  const RecordId restart = run.first(RecordKind::restarted).id;
  CHECK(run.model.lag(run.reader(), RecordId{number(restart) - 1}) > 20);
  CHECK(run.model.lag(run.reader(), restart) == 0);
}

TEST_CASE("topic model: a read-committed consumer does not skip the messages of an aborted transaction") {
  const TopicRun run(R"(
run_for: 8s
system:
  shop: { kind: publisher, publishes_to: orders, arrivals: burst rate=10000/s size=40 every=1s }
  orders: { kind: broker, partitions: 1, initial_delay: 100ms }
  biller:
    kind: consumer
    subscribes_to: orders
    start_from: earliest
    publishes_to: news
    commit: with-results
    service_time: 20ms
    session: 1s
    heartbeat: 200ms
  news: { kind: broker, partitions: 1, initial_delay: 100ms }
  post: { kind: consumer, subscribes_to: news, start_from: earliest, isolation: read-committed }
faults:
  - { at: 3400ms, crash: biller, for: 200ms }
)");
  const auto markers = run.file.events_of(RecordKind::event, pubsub::kTransactionMarked.id(), RecordId{1}, 1000);
  const auto aborted = std::ranges::find_if(
      markers, [](const run_file::Event& one) { return !pubsub::kTransactionMarked.of(one.record).is_committed; });
  REQUIRE(aborted != markers.end());
  REQUIRE(run.reader().positions.at(0).latest().next > pubsub::kTransactionMarked.of(aborted->record).place.offset);
  CHECK(run.reader().skipped.at(run.file.last()) == 0);
}

}  // namespace
}  // namespace orrery::picture::diagrams
