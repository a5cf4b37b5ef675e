#include <algorithm>
#include <random>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "support/traced_run.h"
#include "view/cards/activity.h"
#include "view/cards/content_reader.h"
#include "view/cards/phrases.h"
#include "view/scene/card_drawing.h"

namespace orrery::scene::call_tests {
namespace {

using Catch::Contains;

class CalledRun {
 public:
  explicit CalledRun(const Scenario& scenario) : file(record(scenario)), frames(file), reader(file) {}

  const run_file::Frame& frame(std::int64_t milliseconds) {
    return frames.at(Instant::at(Duration::milliseconds(milliseconds)));
  }
  NodeId node(std::string_view name) const { return file.find_node(name).value_or(kNoNode); }

  // All cards, link notes and conditions.
  std::string text(std::int64_t milliseconds) {
    const Content content = reader.at(frame(milliseconds));
    std::string all;
    for (std::size_t i = 0; i < content.nodes.size(); ++i)
      all.append(card_text(file.info().nodes[i].name, content.nodes[i])).append("\n");
    for (const LinkNote& note : content.links) all += fmt::format("to {}: {}\n", note.to, note.label.text);
    for (const Condition& condition : content.conditions) all.append(condition.text).append("\n");
    return all;
  }

  Traffic traffic(std::int64_t milliseconds, std::string_view from, std::string_view to) {
    const Content content = reader.at(frame(milliseconds));
    for (const Traffic& one : content.traffic)
      if (one.from == node(from) && one.to == node(to)) return one;
    return {};
  }

  test::TemporaryFolder folder;
  run_file::RunFile file;
  run_file::FrameReader frames;
  ContentReader reader;

 private:
  run_file::RunFile record(const Scenario& scenario) const {
    const std::string path = folder.path() / "run.orrery";
    test::run_traced(scenario, 1, path);
    return test::open_run(path);
  }
};

TEST_CASE("calls: the measured window agrees with the table of operations and the access log") {
  CalledRun run(test::scenario_of("ambassador/access-log"));
  ActivityReader reader(run.file, run.reader.marks(), nullptr);
  const auto operations = run.file.operations(RecordId{1}, run.file.last());
  const auto logged = run.file.events_of(RecordKind::event, name_id("upstream_failed"), RecordId{1}, 100'000);
  std::minstd_rand random(7);
  std::int64_t all_failures = 0;
  for (int n = 0; n < 12; ++n) {
    const run_file::Frame& frame = run.frame(500 + static_cast<std::int64_t>(random() % 11'000));
    const Activity& activity = reader.at(frame);
    CAPTURE(frame.time.seconds());
    REQUIRE(activity.last <= frame.event);
    const auto is_counted = [&](RecordId id) { return activity.after < id && id <= activity.last; };
    for (std::uint32_t i = 0; i < activity.nodes.size(); ++i) {
      std::int64_t failed = 0;
      std::vector<Duration> latencies;
      for (const run_file::Operation& one : operations) {
        if (one.client != NodeId{i} || !is_counted(one.ended.value_or(RecordId{}))) continue;
        if (one.outcome == "ok")
          latencies.push_back(one.took.value_or(Duration()));
        else
          ++failed;
      }
      CHECK(activity.nodes[i].endings.failed() == failed);
      CHECK(std::ranges::is_permutation(activity.nodes[i].latencies, latencies));
      if (run.file.info().nodes[i].group != "backend") continue;
      const auto failures = std::ranges::count_if(logged, [&](const run_file::Event& one) {
        return one.record.peer == NodeId{i} && is_counted(one.record.id);
      });
      CHECK(activity.nodes[i].incoming.endings.failed() == failures);
      all_failures += failures;
    }
  }
  CHECK(all_failures > 0);
}

TEST_CASE("calls: a link shows the rate of a slow and of a very fast client") {
  const int rate = GENERATE(1, 10'000);
  Scenario scenario = test::scenario_of(
      "circuit-breaker/first-trip",
      {{"system.caller.arrivals", fmt::format("constant rate={}/s", rate)}, {"system.database.workers", "100"}});
  scenario.faults.clear();
  scenario.expectations.clear();
  scenario.result = {};
  const std::int64_t end = rate == 1 ? 5500 : 1000;
  scenario.run_for = Duration::milliseconds(end);
  const Traffic traffic = CalledRun(scenario).traffic(end, "caller-1", "database-1");
  CHECK(std::abs(traffic.rate - rate) < 0.03 * rate);
  CHECK(traffic.failing == 0);
}

TEST_CASE("calls: a stopped node sends nothing, and a cut link is not healthy") {
  CalledRun run(test::scenario_of("circuit-breaker/first-trip",
                                  {{"faults.nap", "{ at: 1s, pause: caller, for: 50ms }"},
                                   {"faults.cut", "{ at: 8s, partition: caller <-> database, for: 200ms }"},
                                   {"faults.end", "{ at: 9500ms, crash: caller }"}}));
  CHECK(run.traffic(990, "caller-1", "database-1").rate > 0);
  CHECK(run.traffic(1010, "caller-1", "database-1").rate == 0);
  CHECK_THAT(run.text(1010), Contains("caller-1: paused") && Contains("caller is paused"));
  const Traffic cut = run.traffic(8010, "caller-1", "database-1");
  CHECK(cut.rate > 0);
  CHECK(cut.failing == cut.rate);
  CHECK(run.reader.at(run.frame(8010)).walls.size() == 1);
  CHECK(run.traffic(9510, "caller-1", "database-1").rate == 0);
  CHECK_THAT(run.text(9510), Contains("caller-1: down"));
}

TEST_CASE("calls: the switch follows the breaker's field, and its countdown ends at the first probe") {
  CalledRun run(test::scenario_of("circuit-breaker/first-trip"));
  for (std::int64_t time = 9950; time > 0; time -= 130) {
    const run_file::Frame& frame = run.frame(time);
    constexpr std::string_view kWords[] = {"", "closed", "half_open", "open"};
    const auto word = static_cast<NameId>(frame.state.nodes[0].field(name_id("breaker"))->value);
    CHECK(kWords[static_cast<std::size_t>(run.reader.at(frame).links.at(0).breaker)] == run.file.name(word));
  }
  CHECK_THAT(run.text(3500), Contains("probes in 0.9 s") && Contains("is open: 5 of 10 calls failed") &&
                                 Contains("all requests fail fast") && Contains("database returns errors"));
  CHECK_THAT(run.text(4510), Contains("is half-open"));
  CHECK_THAT(run.text(7500), Contains("has closed again") && !Contains("fail fast"));
}

TEST_CASE("calls: a sidecar shows its attempts, and a timeout fails only its own link") {
  CalledRun run(test::scenario_of("ambassador/first-retry"));
  CHECK_THAT(run.text(3300), Contains("1. backend-1 timed out, 200 ms; 2. backend-2 waiting"));
  CHECK_THAT(run.text(3200), Contains("1. backend-1 waiting") && !Contains("timed out"));
  const Traffic slow = run.traffic(6200, "sidecar-1", "backend-1");
  CHECK(slow.rate > 0);
  CHECK(slow.failing == slow.rate);
  CHECK(run.traffic(6200, "sidecar-1", "backend-2").failing == 0);
}

TEST_CASE("calls: a migration shows measured shares, and none while its facade is down") {
  CalledRun run(
      test::scenario_of("strangler-fig/first-migration", {{"faults.dies", "{ at: 18s, crash: facade, for: 1s }"}}));
  // The canary begins at 5 s. Its two requests a second are too few to measure a share.
  CHECK_THAT(run.text(7900), Contains("to catalog: 50% of users") && Contains("legacy; /catalog 50% of users"));
  CHECK_THAT(run.text(17'500), Contains("/catalog retired; /checkout 100%") && Contains("/checkout rolled back"));
  CHECK_THAT(run.text(18'500), Contains("/checkout idle") && !Contains("to catalog"));

  const auto diagrams = picture::diagrams_of(run.file);
  const auto shares = [&](std::int64_t time) {
    return std::ranges::count(diagrams.at(0).source->at(run.frame(time)).shapes, "100%", &picture::Shape::text);
  };
  CHECK(shares(17'500) == 2);
  CHECK(shares(18'500) == 0);
  const auto panel = std::ranges::find(picture::panel_kinds(), "migration", &picture::PanelKind::id)->make(run.file);
  while (panel->read(10)) {
  }
  const auto lanes = panel->lanes({Instant::start(), run.file.reached()});
  CHECK(std::ranges::count(lanes.at(0).shapes, "no facade runs", &picture::Shape::tip) == 1);
  CHECK(panel->captions(run.frame(18'500).time).at(0) == "no requests");
}

TEST_CASE("calls: the throttle of an elected capture is that of its leader") {
  CalledRun run(test::scenario_of(
      "../tests/patterns/strangler_fig/cases/paced-backfill",
      {{"system.etcd", "{ kind: etcd, min_ttl: 1s }"},
       {"system.capture.count", "2"},
       {"system.capture.election", "{ coordinator: etcd, lease_duration: 1s }"},
       {"faults", "[{ during: 1s..9s, crash: new-3 }, { during: 3s..6s, pause: leader of capture }]"}}));
  const auto throttled = [&](std::int64_t milliseconds) {
    const Content content = run.reader.at(run.frame(milliseconds));
    std::vector<std::string> names;
    for (const char* name : {"capture-1", "capture-2"})
      if (card_text(name, content.nodes[index(run.node(name))]).find("waits for a standby") != std::string::npos)
        names.emplace_back(name);
    return names;
  };
  const std::vector<std::string> before = throttled(2500), after = throttled(7000);
  CHECK(before.size() == 1);
  CHECK(after.size() == 1);
  CHECK(before != after);
}

TEST_CASE("calls: layered retries are counted") {
  CHECK_THAT(CalledRun(test::scenario_of("composed/layered-retries")).text(15'000), Contains("64 calls to database"));
}

TEST_CASE("calls: rounding never turns some into none or all") {
  CHECK(phrase::percent(0.0003) == "0.03%");
  CHECK(phrase::percent(0.99999) == "99.99%");
  CHECK(phrase::duration(Duration::microseconds(999'900)) == "1 s");
}

TEST_CASE("calls: the card of a breaker is closed once its endpoint has returned") {
  CalledRun run(test::scenario_of("../tests/patterns/circuit_breaker/cases/open-at-removal"));
  CHECK_THAT(run.text(4'500), Contains("breaker open"));
  CHECK_THAT(run.text(10'000), !Contains("open"));
}

TEST_CASE("calls: a policy update and a removal each end an ejection") {
  CalledRun run(test::scenario_of("../tests/patterns/ambassador/cases/ejected-at-update"));
  for (const int time : {2'500, 7'500}) CHECK_THAT(run.text(time), Contains("proxy has ejected db-2"));
  for (const int time : {5'000, 11'000}) CHECK_THAT(run.text(time), !Contains("ejected"));
}

}  // namespace
}  // namespace orrery::scene::call_tests
