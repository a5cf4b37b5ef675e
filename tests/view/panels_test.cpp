// What the panels show, read from their data.
#include <algorithm>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "support/command.h"
#include "support/golden.h"
#include "support/temporary_folder.h"
#include "view/patterns/sharding/key_space.h"
#include "view/picture.h"

namespace orrery::picture {
namespace {

using namespace literals;
using Catch::Contains;
using Catch::Matchers::StartsWith;

// One panel of a recorded run.
struct PanelRun {
  PanelRun(const std::string& id, const std::string& scenario, std::vector<std::string> options = {})
      : file(record(scenario, std::move(options))), frames(file), viewport{Instant::start(), file.reached(), 600} {
    open(id);
  }

  void open(const std::string& id) {
    const auto kind = std::ranges::find(panel_kinds(), id, &PanelKind::id);
    REQUIRE(kind != panel_kinds().end());
    REQUIRE(kind->applies(file));
    source = kind->make(file);
    while (source->read(5000)) {
    }
    lanes();
  }
  std::vector<Lane> lanes() { return source->lanes(viewport); }
  const run_file::Frame& frame(Duration time) { return frames.at(Instant::at(time)); }
  std::string summary(Duration time) { return source->summary(frame(time)); }
  PanelMoment at(Duration time) { return source->at(frame(time), viewport); }
  // Runs the first action whose label starts with the text, and applies its selection.
  void perform(std::string_view label, Duration time, std::int64_t number = 0) {
    for (const PanelAction& action : source->actions(frame(time))) {
      if (!action.label.starts_with(label)) continue;
      if (const auto selected = action.run(number).select) source->select(selected, {});
      return;
    }
    FAIL("no action " << label);
  }

  run_file::RunFile record(const std::string& scenario, std::vector<std::string> options) const {
    options.insert(options.begin(), {"run", scenario, "--quiet", "--trace", folder.file("run.orrery")});
    const test::Outcome outcome = test::run_command(ORRERY_PROGRAM, options);
    INFO(outcome.err);
    REQUIRE(outcome.exit_code != 2);
    return run_file::RunFile::open(folder.file("run.orrery")).value();
  }

  test::TemporaryFolder folder;
  run_file::RunFile file;
  run_file::FrameReader frames;
  Viewport viewport;
  std::unique_ptr<PanelSource> source;
};

std::vector<std::string> subjects_of(const std::vector<Lane>& lanes, const std::string& type) {
  std::vector<std::string> names;
  for (const Lane& lane : lanes)
    if (lane.subject.type == type && std::ranges::count(names, lane.subject.name) == 0)
      names.push_back(lane.subject.name);
  return names;
}

std::string texts_of(const std::vector<Lane>& lanes) {
  std::string text;
  for (const Lane& lane : lanes) {
    text += fmt::format("{}\n", lane.label);
    for (const Shape& shape : lane.shapes) text += fmt::format("{}\n{}\n", shape.text, shape.tip);
  }
  return text;
}

TEST_CASE("the shop has a panel for each of its patterns, whose size is bounded by the viewport (long)") {
  PanelRun run("topics", "composed/shop", {"--variant", "quiet-day", "--until", "6s"});
  CHECK_THAT(run.summary(5_s), StartsWith("Topic news\npage: backlog of "));
  CHECK(std::stoi(run.summary(5_s).substr(std::string_view("Topic news\npage: backlog of ").size())) < 20);
  CHECK(subjects_of(run.lanes(), "consumer-group") == std::vector<std::string>{"page"});
  std::vector<Offered<PanelSource>> offered = panels_of(run.file);
  CHECK(offered.size() == 8);
  for (auto& [id, title, source] : offered) {
    run.source = std::move(source);
    while (run.source->read(5000)) {
    }
    for (const double pixels : {100.0, 600.0}) {
      INFO(id << " at " << pixels);
      run.viewport.pixels = pixels;
      const std::vector<Lane> lanes = run.lanes();
      CHECK(run.source->captions(Instant::at(3_s)).size() <= lanes.size());
      for (const Lane& lane : lanes) {
        std::size_t points = 0, outside = 0;
        for (const Shape& shape : lane.shapes)
          for (const Point& point : shape.points) {
            ++points;
            outside += point.x >= 0 && point.x <= 6.5 && point.y >= 0 && point.y <= lane.height ? 0 : 1;
          }
        CHECK(outside == 0);
        CHECK(points <= 4 * pixels);
      }
    }
  }
  run.open("migration");
  CHECK(subjects_of(run.lanes(), "route") == std::vector<std::string>{"orders"});
  run.open("cqrs");
  CHECK(subjects_of(run.lanes(), "projection") == std::vector<std::string>{"page"});
}

TEST_CASE("the states and election panels name roles, terms, votes and logs") {
  PanelRun run("states", "leader-election/leader-crash", {"--until", "4s"});
  CHECK_THAT(run.summary(3_s), Contains("server-4: leader since 2.1") && Contains("server-2: down"));
  CHECK_THAT(texts_of(run.lanes()), Contains("starts an election for term 2"));
  run.open("election");
  CHECK_THAT(run.summary(3_s), Contains("server-4: leader, term 2; log up to "));
  CHECK_THAT(texts_of(run.lanes()), Contains("server-1 votes for server-4 in term 2"));
  CHECK(run.at(3_s).details.size() == 6);
  CHECK_THAT(texts_of(run.at(3_s).details), Contains("applied "));
}

TEST_CASE("the election panel's headline names the leaders") {
  SECTION("of a paused leader whose lease has expired") {
    PanelRun run("election", "leader-election/fencing-token", {"--variant", "with-fencing"});
    CHECK_THAT(run.at(3500_ms).headlines.at(0).text, StartsWith("Leader: "));
    const Headline split = run.at(8_s).headlines.at(0);
    CHECK_THAT(split.text, StartsWith("Split brain, 2 leaders") && Contains("lease expired, paused"));
    CHECK(split.is_alert);
    CHECK_FALSE(run.at(11_s).headlines.at(0).is_alert);
    CHECK_THAT(run.source->captions(Instant::at(3500_ms)).at(0), StartsWith("#") && Contains(" s left"));
  }
  SECTION("of a relay in a scenario of another pattern") {
    PanelRun run("election", ORRERY_SOURCE_DIR "/tests/patterns/leader_election/cases/elected-relay.yaml",
                 {"--variant", "outbox", "--until", "1s"});
    CHECK_THAT(run.at(1_s).headlines.at(0).text, StartsWith("Leader: relay-"));
  }
  SECTION("of a partitioned Bully election") {
    PanelRun run("election", "leader-election/bully-partition", {"--until", "4s"});
    CHECK(run.at(1_s).headlines.at(0).text == "Leader: server-5");
    CHECK(run.at(3500_ms).headlines.at(0).text == "Split brain, 2 leaders: server-2, server-5");
    CHECK_THAT(run.summary(3500_ms), Contains("server-1: follower; leader: server-2"));
  }
}

TEST_CASE("the topics panel has no row or button for what has not happened") {
  PanelRun run("topics", "publish-subscribe/first-fan-out");
  run.viewport.seen = Instant::at(3_s);
  CHECK(run.lanes().size() == 6);
  CHECK(run.source->actions(run.frame(3_s)).at(0).button.empty());
}

TEST_CASE("the breaker panel says why a breaker opened") {
  PanelRun run("breaker", "circuit-breaker/first-trip");
  CHECK_THAT(run.source->captions(Instant::at(3_s)).at(0), StartsWith("open since") && Contains("the threshold"));
  CHECK(run.source->probe(0, Instant::at(3_s)).event.has_value());
}

TEST_CASE("the breaker panel ends an open period at a policy update") {
  PanelRun run("breaker", ORRERY_SOURCE_DIR "/tests/patterns/circuit_breaker/cases/open-at-update.yaml");
  CHECK_THAT(run.summary(4_s), StartsWith("api-1 on db: open since"));
  CHECK_THAT(run.summary(10_s), StartsWith("api-1 on db: closed since 5") && Contains("policy update"));
  CHECK_THAT(run.summary(18_s), StartsWith("api-1 on db: open since 15"));
}

TEST_CASE("the breaker panel ends an open period when the endpoint is removed") {
  PanelRun run("breaker", ORRERY_SOURCE_DIR "/tests/patterns/circuit_breaker/cases/open-at-removal.yaml");
  CHECK_THAT(run.summary(4_s), StartsWith("proxy-1 on db-2: open since"));
  CHECK_THAT(run.summary(10_s), StartsWith("proxy-1 on db-2: closed since 5") && Contains("endpoint was removed"));
}

TEST_CASE("the shards panel shows a move that the directory knows only from its disk") {
  PanelRun run("sharding", ORRERY_SOURCE_DIR "/tests/study/fuzz/commit-survives-crash.yaml", {"--seed", "244"});
  const view::KeySpace space(run.file);
  const auto recovered = run.file.events_of(RecordKind::event, name_id("range_recovered"), RecordId{1}, 1000);
  std::int64_t unplaced = 0;
  for (const run_file::Event& event : recovered) {
    const std::vector<view::KeyStay>& stays = space.stripOf(event.record.a).owned;
    const auto stay = std::ranges::find_if(stays, [&](const auto& one) { return one.holdsAt(event.record.id); });
    REQUIRE(stay != stays.end());
    CHECK(stay->shard == event.record.peer);
    if (stay->event == event.record.id) ++unplaced;
  }
  CHECK(unplaced == 1);
}

TEST_CASE("the breaker panel shows the calls of a breaker that never opens") {
  PanelRun run("breaker", "circuit-breaker/first-trip", {"--until", "1500ms"});
  CHECK(run.summary(1_s) == "caller-1: closed since the start\n");
  CHECK(run.lanes().at(0).shapes.size() == 2);
}

TEST_CASE("the migration panel counts the first requests of a canary instead of giving their share") {
  PanelRun run("migration", "strangler-fig/first-migration");
  CHECK_THAT(run.source->captions(Instant::at(15_s)).at(1), StartsWith("2 of 2 to the new service"));
}

TEST_CASE("the event store panel has the lag of each reader on the time axis") {
  PanelRun run("events", ORRERY_SOURCE_DIR "/tests/view/several-stores.yaml");
  CHECK(subjects_of(run.lanes(), "projection") == std::vector<std::string>{"auditor"});
  CHECK_THAT(run.source->captions(Instant::at(2_s)).at(2), StartsWith("auditor "));
}

TEST_CASE("the ambassador panel counts dense attempts, draws sparse ones, and marks the selected request") {
  PanelRun run("ambassador", "ambassador/slow-replica", {"--variant", "per-try", "--until", "12s"});
  CHECK_THAT(texts_of(run.lanes()), !Contains("attempt 1"));
  run.viewport.from = Instant::at(11_s);
  run.viewport.to = Instant::at(11300_ms);
  std::optional<RecordId> timed_out;
  for (const Lane& lane : run.lanes())
    for (const Shape& shape : lane.shapes)
      if (shape.tip.ends_with("timed out after 100 ms")) timed_out = shape.event;
  REQUIRE(timed_out.has_value());
  run.source->select(timed_out, {});
  const PanelMoment moment = run.at(1_s);
  CHECK_THAT(run.summary(1_s), Contains("timed out after 100 ms") && Contains("attempt 2 at backend-"));
  CHECK(std::ranges::count(moment.marked, timed_out) == 1);
}

TEST_CASE("the CQRS panel has a lane for each store that is followed, and topics are separate") {
  PanelRun run("cqrs", ORRERY_SOURCE_DIR "/tests/patterns/cqrs/cases/topics-and-hops.yaml", {"--until", "2s"});
  CHECK_THAT(run.summary(2_s),
             Contains("changes written by orders-1") && Contains("changes written by stock-1") && !Contains("news-1"));
  run.open("topics");
  CHECK_THAT(run.summary(2_s), Contains("Topic news/orders\npage: ") && Contains("Topic news/stock\nbridge: ") &&
                                   Contains("Topic edge/stock\nshelf: "));
}

TEST_CASE("a read model does not lag by the writes that a crash has erased") {
  PanelRun run("cqrs", "cqrs/first-stale-read",
               {"--set", "system.write-model.disk.sync=100ms", "--set",
                "faults.crash={ at: 5950ms, crash: write-model, for: 10ms }"});
  CHECK_THAT(run.summary(10900_ms), Contains("read-model-1 is up to date"));
}

TEST_CASE("a consumer group's backlog and partitions are those of its own topic") {
  PanelRun run("topics", ORRERY_SOURCE_DIR "/tests/patterns/publish_subscribe/cases/several-topics.yaml",
               {"--until", "3s"});
  CHECK_THAT(run.summary(3_s), Contains("partition 0: mailer-1\npartition 1: mailer-1\nTopic news/orders"));
  // Each second, 50 messages go to each of the other two topics.
  for (const std::string& caption : run.source->captions(Instant::at(3_s)))
    if (!caption.empty()) CHECK(std::stoi(caption.substr(caption.find(' '))) < 30);
}

TEST_CASE("the way of a message that went wrong says why, with each of the three brokers (long)") {
  test::check_golden(ORRERY_SOURCE_DIR "/tests/view/golden/message_ways.txt", [](const std::string& line) {
    INFO(line);
    const std::size_t space = line.find(' ');
    PanelRun run("topics", "publish-subscribe/" + line.substr(0, space), {"--variant", line.substr(space + 1)});
    // The panel counts as the run's metrics do.
    const std::map<std::string, std::string> words{
        {"lost_messages", "lost"}, {"reprocessed", "duplicated"}, {"out_of_order", "out of order"}};
    const RunResult result = run.file.result().value();
    for (const MetricFinding& found : result.metrics)
      if (words.contains(found.name) && found.figure > 0)
        CHECK_THAT(run.summary({}),
                   Contains(fmt::format("\n{:.0f} {}\n", found.figure.value_or(0), words.at(found.name))));
    run.perform("Trace", {});
    const std::string text = run.summary({});
    const std::size_t way = text.find("Message ");
    return way == std::string::npos ? "" : text.substr(way + std::string_view("Message ").size());
  });
}

TEST_CASE("messages that will be lost are not revealed before they are seen") {
  PanelRun run("topics", "publish-subscribe/away-for-too-long", {"--variant", "short"});
  run.viewport.seen = Instant::at(15_s);
  run.lanes();
  run.perform("Trace", 15_s);
  CHECK_THAT(run.summary(15_s), !Contains("lost"));
  run.viewport.seen = Instant::at(25_s);
  run.lanes();
  CHECK_THAT(run.summary(25_s), Contains("lost"));
}

TEST_CASE("the migration panel shows a route's stage and its differing data", "[slow]") {
  PanelRun run("migration", "strangler-fig/half-written", {"--variant", "twice", "--until", "16s"});
  CHECK_THAT(run.summary(16_s), StartsWith("orders: shadow since") && Contains("entities differ between the two"));
}

TEST_CASE("the migration panel sees the writes of a replicated store, and the loss of a disk") {
  const std::string cases = ORRERY_SOURCE_DIR "/tests/patterns/strangler_fig/cases/";
  PanelRun lost("migration", cases + "disk-lost-after-last-write.yaml", {"--until", "6s"});
  CHECK_THAT(lost.summary(4900_ms), !Contains("entities differ"));
  CHECK_THAT(lost.summary(6_s), Contains("20 entities differ"));
  PanelRun raft("migration", cases + "into-raft.yaml");
  CHECK_THAT(raft.summary(raft.file.reached().since_start()), !Contains("entities differ"));
}

TEST_CASE("the migration panel sees that an event store or shards hold the same accounts as a database") {
  for (const std::string variant : {"events", "back", "shards"}) {
    PanelRun run("migration", ORRERY_SOURCE_DIR "/tests/patterns/strangler_fig/cases/accounts-move.yaml",
                 {"--variant", variant});
    CHECK_THAT(run.summary(8_s), Contains("legacy on standby") && !Contains(" differ"));
  }
}

TEST_CASE("the shards panel names hot keys and offers their chunks") {
  PanelRun run("sharding", "sharding/hot-key", {"--until", "2s"});
  CHECK_THAT(run.summary(2_s), Contains("are for key 1"));
  const std::vector<Shape> shapes = run.lanes().at(0).shapes;
  CHECK(std::ranges::any_of(shapes,
                            [](const Shape& one) { return one.subject.type == "chunk" && one.subject.name == "1"; }));
}

TEST_CASE("the shards panel can sort the key space by shard") {
  PanelRun run("sharding", "sharding/first-rebalance", {"--variant", "modulo"});
  const std::vector<Shape> shapes = run.lanes().at(0).shapes;
  run.perform("Order the key space", 2_s);
  CHECK(run.lanes().at(0).shapes != shapes);
}

TEST_CASE("each of several stores is shown") {
  PanelRun run("sharding", ORRERY_SOURCE_DIR "/tests/view/several-stores.yaml");
  CHECK_THAT(run.summary(2_s), Contains("east-2 has 50% of the data") && Contains("west-3 has 33% of the data"));
  CHECK_THAT(texts_of(run.lanes()), Contains("east\n") && Contains("west\n"));
  run.open("events");
  CHECK_THAT(run.summary(2_s), Contains("events in ledger-1\nauditor ") && Contains("events in vault-1\naccount "));
}

TEST_CASE("the event store panel replays an aggregate with one event removed or changed") {
  PanelRun run("events", "event-sourcing/wrong-balance", {"--variant", "careless", "--until", "5s"});
  CHECK(run.summary({}) == "0 events in ledger-1\n");
  run.perform("Select the first event", 5_s);
  const PanelMoment moment = run.at(5_s);
  CHECK_THAT(moment.headlines.at(0).text, StartsWith("account 2: balance "));
  CHECK_THAT(texts_of(moment.details), Contains("version 24\n") && Contains("balance -5 (invalid)") &&
                                           Contains("account 2, version 24: withdrawn 5 (log position 205)"));
  run.perform("Remove version 24", 5_s);
  CHECK_THAT(texts_of(run.at(5_s).details), Contains("what if: balance 0"));
  run.perform("Change the value of version 24", 5_s, 1);
  CHECK_THAT(run.at(5_s).headlines.at(0).text, Contains("; with version 24 set to 1: "));
  CHECK_THAT(texts_of(run.at(5_s).details), Contains("what if: balance -1"));
  run.perform("Restore", 5_s);
  CHECK_THAT(texts_of(run.at(5_s).details), !Contains("what if"));
  CHECK(run.source->scroll(-100));
  CHECK_THAT(texts_of(run.at(5_s).details), Contains("version 1\n"));

  const std::vector<run_file::Note> notes = run.file.all_notes(100);
  const auto overdraft =
      std::ranges::find_if(notes, [](const auto& note) { return note.text.starts_with("stores an"); });
  REQUIRE(overdraft != notes.end());
  CHECK(overdraft->text ==
        "stores an event that makes account 2 invalid: after version 24 (withdrawn 5) it has a balance of -5");
  CHECK(overdraft->event == run.file.violations().at(0).event);
}

}  // namespace
}  // namespace orrery::picture
