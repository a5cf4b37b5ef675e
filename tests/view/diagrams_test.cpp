#include <algorithm>
#include <cmath>
#include <numbers>
#include <set>

#include <catch2/catch.hpp>

#include "support/traced_run.h"
#include "view/picture.h"

namespace orrery::picture {
namespace {

using Catch::Contains;
using DiagramOverrides = std::vector<std::pair<std::string, std::string>>;

// A run of a shipped scenario, with its diagrams.
class DrawnRun {
 public:
  explicit DrawnRun(const std::string& scenario, DiagramOverrides overrides = {})
      : file_(record(scenario, std::move(overrides))), frames_(file_), diagrams_(diagrams_of(file_)) {
    for (const auto& diagram : diagrams_) diagram.source->refresh();
  }

  std::vector<std::string> ids() const {
    std::vector<std::string> ids;
    ids.reserve(diagrams_.size());
    for (const auto& diagram : diagrams_) ids.push_back(diagram.id);
    return ids;
  }
  DiagramSource& source(std::size_t n = 0) { return *diagrams_.at(n).source; }
  Diagram at(Instant time, std::size_t n = 0) { return source(n).at(frames_.at(time)); }
  Diagram at(std::int64_t milliseconds, std::size_t n = 0) {
    return at(Instant::at(Duration::milliseconds(milliseconds)), n);
  }
  const run_file::RunFile& file() const { return file_; }

 private:
  run_file::RunFile record(const std::string& scenario, DiagramOverrides overrides) const {
    const std::string path = folder_.path() / "run.orrery";
    test::run_traced(test::scenario_of(scenario, std::move(overrides)), 1, path);
    return test::open_run(path);
  }

  test::TemporaryFolder folder_;
  run_file::RunFile file_;
  run_file::FrameReader frames_;
  std::vector<Offered<DiagramSource>> diagrams_;
};

template <class Test>
std::vector<Shape> shapes_where(const Diagram& diagram, Test test) {
  std::vector<Shape> shapes;
  std::ranges::copy_if(diagram.shapes, std::back_inserter(shapes), test);
  return shapes;
}

void check_geometry(const Diagram& diagram) {
  INFO(diagram.summary);
  CHECK(diagram.shapes.size() < 1200);
  CHECK(shapes_where(diagram, [&](const Shape& shape) {
          return !std::ranges::all_of(shape.points, [&](Point point) {
            return point.x >= 0 && point.x <= diagram.width && point.y >= 0 && point.y <= diagram.height;
          });
        }).empty());
  const auto texts =
      shapes_where(diagram, [](const Shape& shape) { return shape.form == Form::cell && !shape.text.empty(); });
  for (auto one = texts.begin(); one != texts.end(); ++one)
    for (auto other = texts.begin(); other != one; ++other) {
      const double across =
          std::min(one->points[1].x, other->points[1].x) - std::max(one->points[0].x, other->points[0].x);
      const double down =
          std::min(one->points[1].y, other->points[1].y) - std::max(one->points[0].y, other->points[0].y);
      if (across > 1 && down > 2) FAIL_CHECK("'" << one->text << "' overlaps '" << other->text << "'");
    }
}

void check_geometry(DrawnRun& run) {
  for (std::size_t n = 0; n < run.ids().size(); ++n)
    for (std::int64_t part = 0; part <= 6; ++part)
      check_geometry(run.at(Instant::at(run.file().reached().since_start() * part / 6), n));
}

TEST_CASE("a starter has its pattern's diagram, which changes only at the instants that it lists", "[slow]") {
  const std::string scenario =
      GENERATE("sharding/first-rebalance", "strangler-fig/first-migration", "publish-subscribe/first-fan-out",
               "event-sourcing/first-replay", "cqrs/first-stale-read", "ambassador/first-retry");
  INFO(scenario);
  DrawnRun run(scenario);
  REQUIRE(run.ids() == std::vector{scenario.substr(0, scenario.find('/'))});
  check_geometry(run);
  const std::vector<Instant> changes = run.source().changes();
  REQUIRE(changes.size() > 10);
  // Backwards, so that no frame can depend on the one before it.
  for (std::size_t n = changes.size() - 1; n > 0; --n) {
    REQUIRE(changes[n - 1] < changes[n]);
    CHECK(run.at(changes[n] - Duration::nanoseconds(1)).shapes == run.at(changes[n - 1]).shapes);
  }
}

TEST_CASE("the breaker diagram shows the window that opens it, and then the probes") {
  CHECK(DrawnRun("circuit-breaker/first-trip").ids().empty());
  DrawnRun run("lessons/systems/breaker", {{"faults.outage", "{ at: 2100ms, outage: reviews, for: 3200ms }"}});
  REQUIRE(run.ids() == std::vector<std::string>{"circuit-breaker"});
  check_geometry(run);
  CHECK_THAT(run.at(2900).summary, Contains("is closed") && Contains("10 calls, oldest first: 4 of 10 failed"));
  CHECK_THAT(run.at(3500).summary,
             Contains("is open since 3 s") && Contains("2 calls rejected") && Contains("5 of 10 failed"));
  CHECK_THAT(run.at(5500).summary, Contains("is half-open") && Contains("Probe calls: 1 of 2 failed"));
  CHECK_THAT(run.at(5900).summary, Contains("is closed since 5.6 s") && Contains("0 of 1 failed"));
}

TEST_CASE("the election diagram shows the running timeouts, the votes and the logs") {
  DrawnRun run("lessons/systems/election");
  REQUIRE(run.ids() == std::vector<std::string>{"leader-election"});
  check_geometry(run);
  CHECK_THAT(run.at(250).summary, Contains("server-2: follower in term 0. Its election timeout is 548 ms"));
  const Diagram elected = run.at(1000);
  CHECK_THAT(elected.summary, Contains("server-2: leader in term 1, voted for itself. Its log ends at entry 1") &&
                                  Contains("server-1: follower in term 1, voted for server-2"));
  CHECK(shapes_where(elected, [](const Shape& shape) { return shape.motion.has_value(); }).size() == 2);
  const std::vector<Instant> changes = run.source().changes();
  for (std::size_t n = 1; n < changes.size(); ++n)
    CHECK(run.at(changes[n] - Duration::nanoseconds(1)).shapes == run.at(changes[n - 1]).shapes);
}

TEST_CASE("the ring counts the chunks that travel to a new shard, and traces a key to its owner") {
  DrawnRun run("sharding/first-rebalance");
  CHECK_THAT(run.at(2500).summary,
             Contains("No chunk has moved") && Contains("shard-2: 8 chunks.") && Contains("shard-3: spare"));
  const Diagram moving = run.at(4500);
  CHECK_THAT(moving.summary, Contains("shard-3 was added: rebalancing, 1 of 4 chunks moved so far") &&
                                 Contains("Chunk 8 moving from shard-2 to shard-3") &&
                                 Contains("get key 2 → chunk 9 → shard-2"));
  const auto travelling = shapes_where(moving, [](const Shape& shape) { return shape.motion.has_value(); });
  REQUIRE(travelling.size() == 1);
  const auto target = shapes_where(moving, [](const Shape& shape) { return shape.subject.name == "shard-3"; }).at(0);
  CHECK(travelling[0].points[0].y + travelling[0].motion.value_or(Motion{}).by.y ==
        Approx((target.points[0].y + target.points[1].y) / 2));

  const Diagram done = run.at(13'000);
  CHECK_THAT(done.summary, Contains("moved 4 of all 12 chunks") && Contains("shard-2: 4 chunks (was 8)"));
  // Each chunk has the colour of the next point clockwise from its middle.
  const auto points = shapes_where(done, [](const Shape& shape) { return shape.symbol == Symbol::diamond; });
  const auto arcs = shapes_where(done, [](const Shape& shape) { return shape.form == Form::arc; });
  REQUIRE(points.size() == 3);
  REQUIRE(arcs.size() == 12);
  for (const Shape& arc : arcs) {
    const auto distance = [&](const Shape& point) {
      const double turn =
          std::atan2(point.points[0].x - arc.points[0].x, arc.points[0].y - point.points[0].y) / (2 * std::numbers::pi);
      return std::fmod(turn - (arc.from_turn + arc.to_turn) / 2 + 2, 1.0);
    };
    CHECK(std::ranges::min(points, {}, distance).fill == arc.stroke);
    CHECK(arc.subject.type == "chunk");
  }
}

TEST_CASE("every placement has a picture that fits, with few or many chunks and shards", "[slow]") {
  const std::string placement = GENERATE("ring points=8", "modulo", "ranges", "slots", "jump");
  const bool is_large = GENERATE(false, true);
  INFO(placement);
  DiagramOverrides overrides{{"system.directory.placement", placement}, {"run_for", "6s"}};
  if (is_large)
    overrides.insert(overrides.end(), {{"system.directory.chunks", "2000"},
                                       {"system.directory.items", "2000"},
                                       {"system.directory.value_size", "4MiB"},
                                       {"system.shard.count", "40"}});
  DrawnRun run("sharding/first-rebalance", overrides);
  check_geometry(run);
  CHECK_THAT(run.at(5000).summary, Contains("shard-3 was added") && Contains("Request: "));
}

TEST_CASE("the ring of a quorum store traces a key to its replicas") {
  DrawnRun run("sharding/leaderless-ring", {{"run_for", "1s"}});
  CHECK_THAT(run.at(1000).summary, Contains("next 3 nodes clockwise") && Contains("store-6: spare") &&
                                       Catch::Matchers::Matches(".*→ token [0-9]+ → store-., store-., store-.\\."));
  check_geometry(run);
}

TEST_CASE("the monolith empties, bands have one scale, shadow traffic is dashed and a rollback has its reason") {
  DrawnRun run("strangler-fig/first-migration");
  const auto bands = [&](std::int64_t time, std::string_view route) {
    return shapes_where(run.at(time),
                        [&](const Shape& shape) { return shape.has_arrow && shape.subject.name == route; });
  };
  const auto shadowed = bands(3000, "catalog"), split = bands(7000, "catalog");
  REQUIRE(shadowed.size() == 2);
  CHECK_FALSE(shadowed[0].is_dashed);
  CHECK(shadowed[1].is_dashed);
  REQUIRE(split.size() == 2);
  // Of the four requests since the canary began at 5 s, the new service got three.
  const auto served = std::ranges::count_if(run.file().events(RecordId{1}, 10'000), [&](const run_file::Event& one) {
    return one.record.kind == RecordKind::delivered && one.record.node == run.file().find_node("catalog-1") &&
           one.record.time.seconds() > 5 && one.record.time.seconds() < 7;
  });
  CHECK(served == 3);
  // The bands have the configured share all the same, also before the canary's first request.
  for (const auto& both : {split, bands(5001, "catalog")}) {
    REQUIRE(both.size() == 2);
    CHECK(both[0].tip == "50% of users");
    CHECK(both[1].tip == "50% of users");
    CHECK(both[1].stroke_width == Approx(both[0].stroke_width));
  }
  for (std::int64_t time = 1; time < 20'000; time += 500) CHECK_FALSE(bands(time, "catalog").empty());
  CHECK(split[0].stroke_width + split[1].stroke_width == Approx(bands(7000, "checkout").at(0).stroke_width));
  CHECK(bands(19'000, "catalog").size() == 1);
  CHECK_THAT(run.at(15'500).summary, !Contains("rollback"));
  CHECK_THAT(run.at(19'000).summary,
             Contains("1 of 2 routes moved out") && Contains("checkout (failing): rolled back at 16 s") &&
                 Contains("rollback: too many errors") && Contains("Since 14.5 s: outage of checkout-1."));
}

TEST_CASE("each consumer group has its own offsets, and a crashed one falls behind") {
  DrawnRun run("publish-subscribe/first-fan-out");
  CHECK_THAT(run.at(7000).summary, Contains("billing: lag: 0 unread, 10 processed") &&
                                       Contains("shipping (down): lag: 5 unread, 5 processed") &&
                                       Contains("billing is at offset 6 of partition 1") &&
                                       Contains("shipping is at offset 3 of partition 1"));
  CHECK_THAT(run.at(12'400).summary,
             Contains("shipping: lag: 0 unread, 18 processed") && Contains("From 4 s to 8 s: crash of shipping-1"));
}

TEST_CASE("the dead-letter queue holds as many messages as were dead-lettered") {
  const auto [scenario, reader, queue] = GENERATE(table<std::string, std::string, std::string>(
      {{"poison-message", "packer", "unpackable"}, {"one-bad-record", "biller", "unreadable"}}));
  DrawnRun run("publish-subscribe/" + scenario, {{"run_for", "3s"},
                                                 {"system." + reader + ".poison_rate", "5%"},
                                                 {"system." + reader + ".max_attempts", "5"},
                                                 {"system." + reader + ".dead_letters_to", queue}});
  REQUIRE(run.ids() == std::vector<std::string>{"publish-subscribe", "publish-subscribe:" + queue});
  const auto letters = run.file().events_of(RecordKind::event, Name("dead_lettered").id(), RecordId{1}, 1000);
  REQUIRE_FALSE(letters.empty());
  CHECK_THAT(run.at(3000).summary,
             Contains("Dead-letter queue " + queue + ": " + std::to_string(letters.size()) + "."));
  check_geometry(run);
}

TEST_CASE("the state is the fold of the events beside it, also after a crash") {
  DrawnRun run("event-sourcing/first-replay");
  CHECK_THAT(run.at(5500).summary, Contains("deposited 50 → balance 50. account 1 withdrawn 20 → balance 30.") &&
                                       Contains("account 1: balance 60, from 4 events") && Contains("handler (down)"));
  CHECK_THAT(run.at(9900).summary,
             Contains("account 1: balance 120, from 8 events") && Contains("rebuilt the state from 4 events"));
}

TEST_CASE("a query is marked stale while the read side lacks a version") {
  DrawnRun run("cqrs/first-stale-read");
  CHECK_THAT(run.at(6500).summary, Contains(": stale read") && Contains("got v1, but v2 was written") &&
                                       Contains("write-model: key 1 is at v2") &&
                                       Contains("read-model: key 1 is at v1") && Contains("1 behind"));
  CHECK_THAT(run.at(10'900).summary, !Contains(": stale read") && Contains("got v3, up to date") &&
                                         Contains("caught up") && Contains("Stale queries so far: 4 of 9"));
}

TEST_CASE("a service that loses its disk starts its versions and its event log again") {
  DrawnRun rows("cqrs/first-stale-read",
                {{"faults.lost", "{ at: 6500ms, crash: write-model, disk: lose, for: 10ms }"}});
  CHECK_THAT(rows.at(6400).summary, Contains("write-model: key 1 is at v2"));
  CHECK_THAT(rows.at(6600).summary, Contains("write-model: key 1 is not written yet"));
  CHECK_THAT(rows.at(10'900).summary, Contains("write-model: key 1 is at v1"));

  DrawnRun events("../tests/run/composition/verdicts/accounts-lost-disk");
  CHECK_THAT(events.at(1900).summary, !Contains("store: 0 events"));
  CHECK_THAT(events.at(2100).summary, Contains("Event log in store: 0 events"));
}

TEST_CASE("a request's attempts appear as they happen, outside the box of application and sidecar") {
  DrawnRun run("ambassador/first-retry");
  CHECK_THAT(run.at(3200).summary, Contains("in progress. 1. attempt to backend-1. waiting") && !Contains("retry to"));
  const Diagram done = run.at(3500);
  CHECK_THAT(done.summary, Contains("backend-1 (slow)") &&
                               Contains("timed out after 200 ms. 2. retry to backend-2. succeeded") &&
                               Contains("3 requests, 3 succeeded, 0 failed") && Contains("4 attempts, 1 retry"));
  const Shape host = shapes_where(done, [](const Shape& shape) { return shape.stroke.ink == Ink::quiet; }).at(0);
  std::set<std::string> inside;
  for (const Shape& shape : done.shapes)
    if (shape.subject.node != kNoNode && shape.points[1].x < host.points[1].x && shape.points[1].y < host.points[1].y)
      inside.emplace(run.file().node_name(shape.subject.node));
  CHECK(inside == std::set<std::string>{"app-1", "sidecar-1"});
}

TEST_CASE("the shop has all six diagrams, and each shows its orders") {
  DrawnRun run("composed/shop", {{"run_for", "3s"}});
  REQUIRE(run.ids() == std::vector<std::string>{"ambassador", "strangler-fig", "cqrs", "sharding", "event-sourcing",
                                                "publish-subscribe"});
  check_geometry(run);
  CHECK_THAT(run.at(3000, 2).summary, Contains("place key"));
  CHECK_THAT(run.at(3000, 3).summary, Contains("Request: place key"));
  CHECK_THAT(run.at(3000, 4).summary, Contains("→ placed"));
  CHECK_THAT(run.at(3000, 5).summary, Contains("page: lag") && !Contains(" 0 processed"));
}

}  // namespace
}  // namespace orrery::picture
