// What explains a scene: settings, comparisons with other variants, charts and the path of a request.
#include <algorithm>
#include <cmath>
#include <random>
#include <set>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "parts/kit/captions.h"
#include "support/traced_run.h"
#include "view/cards/activity.h"
#include "view/cards/phrases.h"
#include "view/claim/figures.h"
#include "view/claim/framing.h"

namespace orrery::scene::explanation_tests {
namespace {

using namespace literals;
using Catch::Contains;

class ExplainedRun {
 public:
  explicit ExplainedRun(Scenario scenario, Duration length = Duration::max())
      : file(record(std::move(scenario), length)), frames(file), reader(file) {}

  Content at(Duration time) { return reader.at(frames.at(Instant::at(time))); }
  std::string headline(Duration time) { return headline_of(reader, at(time)); }
  Claim claim(const Claim* like = nullptr) const { return read_claim(file.path(), like).value(); }

  test::TemporaryFolder folder;
  run_file::RunFile file;
  run_file::FrameReader frames;
  ContentReader reader;

 private:
  run_file::RunFile record(Scenario scenario, Duration length) const {
    if (length < scenario.run_for) {
      scenario.run_for = length;
      scenario.expectations.clear();
      scenario.result = {};
    }
    test::run_traced(scenario, 1, folder.file("run.orrery"));
    return test::open_run(folder.file("run.orrery"));
  }
};

Scenario variant_of(const std::string& name, const std::string& variant) {
  LoadOptions options;
  options.variant = variant;
  return load_scenario(ORRERY_SOURCE_DIR "/scenarios/" + name + ".yaml", options).value();
}

Part chart_of(const Card& card) {
  const auto found = std::ranges::find(card.parts, Part::Type::chart, &Part::type);
  REQUIRE(found != card.parts.end());
  return *found;
}

TEST_CASE("a card never dates an event later than it happened") {
  CHECK(phrase::instant(Instant::at(Duration::milliseconds(2958))) == "2.95 s");
  CHECK(phrase::instant(Instant::at(Duration::milliseconds(3000))) == "3 s");
  for (Instant time = Instant::start(); time.seconds() < 30; time = time + Duration::microseconds(99'991)) {
    const double shown = std::stod(phrase::instant(time));
    REQUIRE(shown <= time.seconds());
    REQUIRE(shown > time.seconds() - 0.01);
  }
}

TEST_CASE("explanations: cards end with the compared setting and the knobs, as the run has them") {
  std::minstd_rand random(3);
  for (int n = 0; n < 3; ++n) {
    const auto calls = 10 + random() % 30, errors = 1 + random() % 50;
    ExplainedRun run(
        test::scenario_of("circuit-breaker/jumpy",
                          {{"system.shop.calls.recommendations.breaker.window.calls", std::to_string(calls)},
                           {"system.recommendations.error_rate", fmt::format("{}%", errors)}}),
        1_s);
    const Content content = run.at(500_ms);
    CHECK(content.settings.at("shop").at(0).text == fmt::format("judges by its last {} calls", calls));
    CHECK(content.settings.at("recommendations").at(0).text == fmt::format("backend error rate: {}%", errors));
  }
  CHECK(phrase::setting("150ms..1s") == "150 ms to 1 s");
  CHECK(phrase::setting("exponential mean=100us") == "exponential mean 100 µs");
  CHECK(phrase::uncapitalised("TLS version") == "TLS version");
}

TEST_CASE("explanations: the worst success rate is that of the worst window in the table of operations") {
  std::minstd_rand random(5);
  const auto percent = 20 + random() % 60;
  const ExplainedRun run(test::scenario_of(
      "ambassador/access-log",
      {{"faults.bad", fmt::format("{{ at: 3s, outage: ambassador, rate: {}%, for: 2s }}", percent)}}));
  Scenario plain = *run.reader.scenario();
  plain.show.claim.reset();
  plain.result = {};
  plain.expectations.clear();
  const Claim like{.figure = claimed_figure(plain), .metric = run.claim().metric, .trailing = 1_s};
  const Claim claim = run.claim(&like);
  REQUIRE(claim.metric->name == "success_rate");
  const auto operations = run.file.operations(RecordId{1}, run.file.last());
  double worst = 1;
  for (Instant end = Instant::at(2_s); end < claim.end; end = end + claim.step) {
    double all = 0, good = 0;
    for (const run_file::Operation& one : operations)
      if (one.took && one.began + *one.took >= end - 1_s && one.began + *one.took < end) {
        ++all;
        good += one.outcome == "ok" ? 1 : 0;
      }
    worst = std::min(worst, good / all);
  }
  const std::vector<Figure> figures = figures_of({&claim, 1}, claim.end - 1_ms, 400, {});
  REQUIRE(figures.size() == 2);
  CHECK(figures[1].name == "at worst");
  CHECK(figures[1].reading.value == short_figure(MetricUnit::percent, worst));
  CHECK(figures_of({&claim, 1}, Instant::at(1900_ms), 400, {}).size() == 1);
}

TEST_CASE("explanations: the header sets the other variant beside this one, and says what it does") {
  ExplainedRun without(variant_of("leader-election/fencing-token", "without-fencing"));
  const ExplainedRun with(variant_of("leader-election/fencing-token", "with-fencing"));
  std::vector<Claim> claims{without.claim()};
  claims.push_back(with.claim(claims.data()));
  CHECK(figures_of(claims, Instant::at(3_s), 400, {}).size() == 1);
  const std::vector<Figure> figures = figures_of(claims, Instant::at(11_s), 400, {});
  REQUIRE(figures.size() == 2);
  CHECK(figures[0].reading.value == "1");
  CHECK(figures[0].reading.ink == Ink::refusing);
  CHECK(figures[1].name == "With fencing");
  CHECK(figures[1].reading.value == "0");

  RivalRun rival(test::open_run(with.file.path()), "With fencing");
  const std::string own = without.headline(11_s), theirs = rival.difference_at(Instant::at(11_s), without.at(11_s));
  CHECK_THAT(own, Contains("overwrote newer data"));
  CHECK_THAT(theirs, Contains("was rejected") && !Contains("overwrote"));
  const picture::Diagram header = draw_header("The worker runs, so worker-1 calls database.", claims, Instant::at(11_s),
                                              1366, {&without.file.info()});
  CHECK(header.shapes.back().weight_changes == std::vector<std::size_t>{20, 28, 35, 43});
}

TEST_CASE("explanations: a headline begins with a fault only once that is over") {
  ExplainedRun run(variant_of("cqrs/write-and-publish", "told-once"), 5_s);
  CHECK_THAT(run.headline(1900_ms), !Contains("After"));
  CHECK_THAT(run.headline(2100_ms), Contains("orders is down") && !Contains("After"));
  CHECK_THAT(run.headline(3_s), Contains("After the crash of orders, page has missed"));
  CHECK_THAT(run.headline(4900_ms), Contains("After 2 crashes of orders"));
}

TEST_CASE("explanations: the charts show each node's queue and each recent request's latency") {
  ExplainedRun run(variant_of("experiments/supermarket", "random"), 12_s);
  const run_file::Frame& frame = run.frames.at(Instant::at(11'500_ms));
  const Content content = run.reader.at(frame);
  const Part queues = chart_of(content.groups.at("server"));
  REQUIRE(queues.items.size() == 48);
  for (std::size_t i = 0; i < queues.items.size(); ++i) {
    const run_file::ShownField* length = frame.state.nodes[i + 1].field(name_id("queue_length"));
    CHECK(queues.items[i].tip == fmt::format("{} waiting", length == nullptr ? 0 : length->value));
  }
  CHECK(std::ranges::max(queues.items, {}, &Item::share).share > 0);

  ActivityReader reader(run.file, run.reader.marks(), nullptr);
  const std::vector<Duration>& latencies = reader.at(frame).nodes[0].latencies;
  const Part histogram = chart_of(content.nodes[0]);
  const double low = std::floor(std::log10(std::ranges::min(latencies).seconds()));
  const double high = std::max(low + 3, std::ceil(std::log10(std::ranges::max(latencies).seconds())));
  std::vector<double> counts;
  for (double bin = 0; counts.size() < histogram.items.size(); ++bin) {
    const auto edge = [&](double n) { return std::pow(10, std::lerp(low, high, n / 24)); };
    counts.push_back(static_cast<double>(std::ranges::count_if(
        latencies, [&](Duration one) { return edge(bin) <= one.seconds() && one.seconds() < edge(bin + 1); })));
  }
  for (std::size_t bin = 0; bin < counts.size(); ++bin)
    CHECK(histogram.items[bin].share == Approx(std::sqrt(counts[bin] / std::ranges::max(counts))));
}

TEST_CASE("explanations: a ring's headline names the messages that the two extreme orders really take") {
  const std::string count = GENERATE("3", "8", "13");
  const auto messages_of = [&](const char* order) {
    const ExplainedRun run(
        test::scenario_of("experiments/ring-election", {{"system.node.count", count}, {"system.node.ids", order}}));
    return run.claim().values.back().value_or(0);
  };
  CHECK_THAT(
      ExplainedRun(test::scenario_of("experiments/ring-election", {{"system.node.count", count}})).headline(30_ms),
      Contains(fmt::format("take {:.0f} messages, descending ones {:.0f}", messages_of("ascending"),
                           messages_of("descending"))));
}

TEST_CASE(
    "explanations: an arrow within a Raft group joins two running servers, from a leader or to a candidate (long)") {
  ExplainedRun run(test::scenario_of("leader-election/hostile"), 20_s);
  std::minstd_rand random(11);
  std::size_t arrows = 0;
  for (std::int64_t n = 0; n < 200; ++n) {
    const run_file::Frame& frame =
        run.frames.at(Instant::at(Duration::milliseconds(100 * n) + 1_ms * static_cast<std::int64_t>(random() % 100)));
    const auto role = [&](NodeId node) {
      return run.file.name(static_cast<NameId>(frame.state.nodes[index(node)].field(name_id("role"))->value));
    };
    for (const LinkNote& note : run.reader.at(frame).links) {
      if (note.origin == kNoNode) continue;
      ++arrows;
      for (const NodeId node : {note.origin, note.endpoint})
        REQUIRE((frame.state.nodes[index(node)].up && !frame.state.nodes[index(node)].paused));
      if (note.label.fact == Fact::saturated) continue;
      CHECK((note.label.text == "vote" ? role(note.endpoint) == "candidate" : role(note.origin) == "leader"));
    }
  }
  CHECK(arrows > 200);
}

TEST_CASE("explanations: the shop numbers the lines of one order, and tags each of its patterns") {
  ExplainedRun run(test::scenario_of("composed/shop"), 4_s);
  const Content content = run.at(3900_ms);
  std::string path;
  for (const LinkNote& note : content.links)
    if (note.step > 0) path += fmt::format("{} {}>{} ", note.step, note.from, note.to);
  CHECK_THAT(path, Contains("1 browser>proxy 2 proxy>front 3 front>facade ") &&
                       Contains("7 router>shard 8 shard>relay 9 relay>news 10 news>page"));
  CHECK_THAT(headline_of(run.reader, content), Contains("crossed 8 patterns by way of "));
  // Only the shard that owns the order stores it; a service without data does not.
  std::vector<std::string> stores;
  for (std::size_t node = 0; node < content.nodes.size(); ++node)
    for (const Part& part : content.nodes[node].parts)
      if (part.label.text == "stores it") stores.push_back(run.reader.file().info().nodes[node].group);
  CHECK(std::set(stores.begin(), stores.end()) == std::set<std::string>{"shard"});
  CHECK(stores.size() <= 3);
  std::size_t tags = 0;
  for (const auto& [group, settings] : content.settings) tags += settings.size();
  CHECK(tags == 8);
}

TEST_CASE("explanations: damage replaces a count of work as the claim, and equals what the ledger finds (long)") {
  // Well after a crash, because only later changes reveal a miss.
  const ExplainedRun run(variant_of("cqrs/write-and-publish", "told-once"), 17500_ms);
  const Claim claim = run.claim();
  REQUIRE(claim.is_damage);
  std::int64_t lost = 0;
  const RunResult result = run.file.result().value_or(RunResult());
  for (const DataAccount& account : result.data.accounts)
    if (account.group == "page") lost = account.count("data_lost");
  CHECK(lost > 0);
  CHECK(claim.values.front() == 0);
  CHECK(claim.values.back().value_or(0) == lost);
  CHECK(reading_at(claim, claim.end).ink == Ink::refusing);
  CHECK(ExplainedRun(variant_of("cqrs/write-and-publish", "outbox"), 17500_ms).claim(&claim).values.back() == 0);
}

TEST_CASE("explanations: after a recovery, variants are compared by all requests since the fault (long)") {
  const ExplainedRun run(variant_of("circuit-breaker/hystrix", "timeout-only"));
  std::vector<Claim> claims{run.claim()};
  claims.push_back(ExplainedRun(variant_of("circuit-breaker/hystrix", "hystrix")).claim(claims.data()));
  double all = 0, good = 0;
  for (const run_file::Operation& one : run.file.operations(RecordId{1}, run.file.last()))
    if (one.took && one.began + *one.took >= Instant::at(5_s) && one.began + *one.took < Instant::at(28_s)) {
      ++all;
      good += one.outcome == "ok" ? 1 : 0;
    }
  const std::vector<Figure> figures = figures_of(claims, Instant::at(28_s), 400, {});
  REQUIRE(figures.size() == 2);
  CHECK(figures[0].reading.value == short_figure(MetricUnit::percent, good / all));
  CHECK_THAT(figures[0].reading.caption, Contains("(from 5 s on)"));
  CHECK_THAT(figures_of(claims, Instant::at(12_s), 400, {})[0].reading.caption, Contains("(last 1 s)"));
}

TEST_CASE("explanations: a count during a fault leaves out what comes before and after it") {
  const Claim claim = ExplainedRun(variant_of("circuit-breaker/by-hand", "by-itself")).claim();
  CHECK(claim.values[claim.index_at(Instant::at(9_s))] == 0);
  CHECK(claim.values.back() > 0);
  CHECK(claim.values.back() == claim.values[claim.index_at(Instant::at(21_s))]);
}

TEST_CASE("explanations: predictions agree with the closed formulas") {
  // 1 / (1 - 0.8) for one worker, and 1 / (1 - 0.8 * 0.8) for two.
  const auto queue = [](const char* rate, const char* workers) {
    return ExplainedRun(test::scenario_of("experiments/m-m-1",
                                          {{"system.user.arrivals", rate}, {"system.server.workers", workers}}),
                        100_s)
        .headline(90_s);
  };
  CHECK_THAT(queue("poisson rate=0.8/s", "1"), Contains("80% utilised") && Contains("of 5 s, against 2 s at 50%"));
  CHECK_THAT(queue("poisson rate=1.6/s", "2"), Contains("M/M/2") && Contains("of 2.8 s, against 1.3 s at 50%"));
  CHECK_THAT(queue("constant rate=0.8/s", "1"), !Contains("M/M/"));
  // 638 of the 1,024 outcomes of ten fair coins have at least five heads.
  ExplainedRun breakers(
      test::scenario_of("experiments/half-open", {{"system.backend.error_rate", "50%"}, {"system.caller.count", "2"}}),
      2_s);
  CHECK_THAT(breakers.headline(1900_ms), Contains("if 5 of 10 probes fail, with probability 62%"));
}

TEST_CASE("explanations: a card states the size and the direction of its clock's drift") {
  ExplainedRun run(variant_of("leader-election/clock-drift", "within-the-bound"), 1200_ms);
  std::string text;
  for (const Condition& condition : run.at(1100_ms).conditions) text += condition.text + ". ";
  CHECK_THAT(text, Contains("is 10% slow") && Contains("are 10% fast"));
}

TEST_CASE("explanations: a leader's heartbeats cross a one-way partition, but no other") {
  const auto arrows = [](const char* link) {
    ExplainedRun run(test::scenario_of("leader-election/one-way-partition", {{"faults.deaf.partition", link}}), 3_s);
    return std::ranges::count_if(run.at(2100_ms).links,
                                 [](const LinkNote& note) { return note.label.text == "heartbeats arrive"; });
  };
  CHECK(arrows("others of server -> leader of server") == 4);
  CHECK(arrows("leader of server -> others of server") == 0);
  CHECK(arrows("others of server <-> leader of server") == 0);
}

}  // namespace
}  // namespace orrery::scene::explanation_tests
