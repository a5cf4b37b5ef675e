// The claim's values, and the header and timeline that show them.
#include <algorithm>
#include <set>

#include <catch2/catch.hpp>

#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "run/run_file/replay.h"
#include "run/summary_queries.h"
#include "scenario/expectations/read_sentence.h"
#include "support/traced_run.h"
#include "view/claim/chapters.h"
#include "view/claim/framing.h"
#include "view/text_metrics.h"

namespace orrery::scene {
namespace {

using namespace literals;

struct ClaimedRun {
  explicit ClaimedRun(Scenario loaded) : scenario(std::move(loaded)), file(record()) {}
  explicit ClaimedRun(const std::string& name) : ClaimedRun(test::scenario_of(name)) {}

  run_file::RunFile record() const {
    test::run_traced(scenario, scenario.seed, folder.file("run.orrery"));
    return test::open_run(folder.file("run.orrery"));
  }
  Claim claim(const Claim* like = nullptr) const {
    const auto read = read_claim(file.path(), like);
    if (!read) FAIL(read.error());
    return *read;
  }

  test::TemporaryFolder folder;
  Scenario scenario;
  run_file::RunFile file;
};

// From 2 s on, requests hang for 3 s and then fail.
auto load_hanging_system(const std::string& more) {
  ScenarioText source;
  source.shown_name = source.name = "hang.yaml";
  source.text = R"(orrery: 1
title: Hang
run_for: 8s
system:
  user: { kind: client, arrivals: constant rate=50/s, calls: { shop: { timeout: 3s } } }
  shop: { kind: service }
faults:
  - { id: lunch, at: 2s, crash: shop }
)" + more;
  return load_scenario_text(source, {});
}

Scenario hanging_system(const std::string& more = {}) {
  const auto scenario = load_hanging_system(more);
  if (!scenario) FAIL(scenario.error().str());
  return *scenario;
}

// Returns all texts, joined by spaces.
std::string check_framing_texts(const picture::Diagram& diagram) {
  struct Extent {
    double left, right, top, bottom;
  };
  std::vector<Extent> others;
  std::string all;
  for (const picture::Shape& shape : diagram.shapes) {
    if (shape.text.empty()) continue;
    CAPTURE(shape.text);
    const double width = picture::text_width(shape.text, {shape.text_size, shape.is_bold});
    const picture::Point at = shape.points.front();
    const double left = shape.align == picture::Align::right ? at.x - width : at.x;
    const Extent box{left, left + width, at.y - 0.6 * shape.text_size, at.y + 0.6 * shape.text_size};
    CHECK(shape.text_size >= 12);
    CHECK((box.left >= 0 && box.right <= diagram.width + 0.1 && box.top >= 0 && box.bottom <= diagram.height));
    CHECK(std::ranges::none_of(others, [&](const Extent& other) {
      return box.left < other.right && other.left < box.right && box.top < other.bottom && other.top < box.bottom;
    }));
    others.push_back(box);
    all.append(shape.text).append(" ");
  }
  return all;
}

// The second method: the run's own metrics over each window, fed with the whole run.
void check_claim_values(const ClaimedRun& run, const Group& group, const Metric& metric) {
  CAPTURE(run.scenario.name, group.name, metric.name);
  Claim like{.metric = &metric, .trailing = 2_s};
  like.figure.subject = metric.name;
  like.figure.statistic = metric.form == MetricForm::histogram ? "max" : "";
  like.figure.of.emplace().group = group.name;
  const Claim claim = run.claim(&like);
  // These look at the state when the run ends, whatever the window.
  const bool is_of_end = metric.is_final || metric.name == "lag_time" || metric.name == "projection_lag";
  std::vector<MetricQuery> queries;
  queries.reserve(13);
  for (int part = is_of_end ? 13 : 1; part <= 13; ++part) {
    const Instant time = claim.time_of(claim.index_at(Instant::at(claim.end.since_start() * part / 13)));
    const Instant begin = claim.trailing ? std::max(Instant::start(), time - 2_s) : Instant::start();
    queries.push_back({&metric,
                       like.figure.statistic,
                       nodes_of(run.scenario, group),
                       {begin, part == 13 ? Instant::max() : time},
                       group.values.system()});
    // A line cannot wait for a request, so it counts each one where it ends.
    queries.back().window.is_sliding = true;
  }
  Metrics expected(run.scenario.placements.size(), queries);
  Sink* const sinks[] = {&expected};
  run_file::replay(run.file, sinks);
  for (std::size_t i = 0; i < queries.size(); ++i)
    CHECK(claim.values[claim.index_at(queries[i].window.end)].value_or(-1) == Approx(expected.figure(i).value_or(-1)));
}

TEST_CASE("a claim of one operation excludes the warm-up, as the result does") {
  for (const std::string figure : {"mean latency of put of user", "operations of get of user"}) {
    ScenarioText source;
    source.shown_name = source.name = "warm.yaml";
    source.text = R"(orrery: 1
title: Warm-up
run_for: 4s
warm_up: 1s
system:
  user: { kind: client, arrivals: poisson rate=50/s, mix: { get: 70%, put: 30% }, calls: { shop: { timeout: 1s } } }
  shop: { kind: service, service_time: exponential mean=10ms }
show: { claim: )" +
                  figure + " }";
    const ClaimedRun run(load_scenario_text(source, {}).value());
    MetricQuery query = view::queryOf(run.scenario, claimed_figure(run.scenario));
    query.window.begin = Instant::at(1_s);
    Metrics metrics(2, {query});
    Sink* const sinks[] = {&metrics};
    run_file::replay(run.file, sinks, [](RecordId) { return true; });
    const Claim claim = run.claim();
    CHECK(claim.values.back().value_or(-1) == metrics.figure(0).value_or(0));
    CHECK(claim.scope.ends_with("t of user"));
    CHECK(reading_at(claim, Instant::at(500_ms)).caption.ends_with("(warm-up until 1 s)"));
    CHECK(reading_at(claim, claim.end).caption.ends_with("(from 1 s on)"));
  }
}

TEST_CASE("claim: its values equal the run's metrics over the same windows", "[slow]") {
  std::set<const MetricFamily*> checked;
  for (const char* name : {"circuit-breaker/first-trip", "leader-election/first-election", "ambassador/first-retry",
                           "cqrs/first-stale-read", "event-sourcing/first-replay", "publish-subscribe/first-fan-out",
                           "sharding/first-rebalance", "strangler-fig/first-migration"}) {
    const ClaimedRun run(name);
    const MetricFamily* claimed = &family_of(*run.claim().metric);
    for (const Group& group : run.scenario.groups)
      for (const MetricFamily* family : metric_families()) {
        if (!family->concerns(*group.kind) || (!checked.insert(family).second && family != claimed)) continue;
        for (const Metric& metric : family->metrics)
          if (has_time_series(metric)) check_claim_values(run, group, metric);
      }
  }
  CHECK(checked.size() > 25);
}

TEST_CASE("claim: every metric has a caption in words") {
  for (const Metric* metric : metrics()) {
    CAPTURE(metric->name);
    CHECK_FALSE((metric->caption.text.empty() && has_time_series(*metric)));
    CHECK(caption_text(*metric, "", "shop", false).find_first_of("_~[]") == std::string::npos);
  }
  CHECK(caption_text(*find_metric("latency"), "p99", "client", false) == "p99 latency of client");
  CHECK(caption_text(*find_metric("commits_lost"), "", "", true) == "commit lost");
  CHECK(short_figure(MetricUnit::percent, 0.99999) == "99.99%");
  CHECK(short_figure(MetricUnit::percent, 2.0 / 6325) == "0.03%");
  CHECK(short_figure(MetricUnit::percent, 1) == "100%");
  CHECK(short_figure(MetricUnit::count, 1234500) == "1,234,500");
  CHECK(short_figure(MetricUnit::duration, 10e9) == "10 s");
}

TEST_CASE("claim: an outage in which nothing completes does not look healthy") {
  for (const std::string figure : {"success_rate", "p50 latency of user"}) {
    const ClaimedRun run(hanging_system(std::string("show:\n  claim: ").append(figure)));
    const Claim claim = run.claim();
    CHECK(reading_at(claim, Instant::at(1999_ms)).ink != Ink::refusing);
    CHECK(reading_at(claim, Instant::at(4_s)).value == (claim.metric->unit == MetricUnit::percent ? "0%" : "none"));
    CHECK(reading_at(claim, Instant::at(4_s)).ink == Ink::slow);
    CHECK(reading_at(claim, Instant::at(7_s)).ink == Ink::refusing);
    CHECK_FALSE(read_claim(run.file.path(), nullptr, [] { return false; }));
  }
}

TEST_CASE("claim: a bound colours the value only during its window") {
  const Claim claim =
      ClaimedRun(hanging_system("expect: [{ metric: latency, stat: max, of: user, during: 0s..1s, at_most: 1us }]"))
          .claim();
  CHECK(reading_at(claim, Instant::at(900_ms)).ink == Ink::refusing);
  CHECK(reading_at(claim, Instant::at(1900_ms)).ink == Ink::serving);
}

TEST_CASE("claim: the cost of a fault leaves out the start-up, and compares the groups of the result") {
  const Claim claim = ClaimedRun("leader-election/three-algorithms").claim();
  CHECK(reading_at(claim, Instant::at(2_s)).value == "0 s");
  CHECK(reading_at(claim, Instant::at(2100_ms)).value == "100 ms");
  CHECK(reading_at(claim, claim.end).caption == "total time without a leader in raft (from 2 s on)");
  REQUIRE(claim.peers.size() == 2);
  CHECK(claim.peers[0].scope == "bully");
}

TEST_CASE("claim: a violation is in the headline only once it has happened") {
  const ClaimedRun run("leader-election/bully-partition");
  ContentReader reader(run.file);
  run_file::FrameReader frames(run.file);
  const Instant violated = run.file.violations().front().time;
  const auto has_loss = [&](Instant time) {
    return std::ranges::count(reader.at(frames.at(time)).conditions, Condition::Rank::loss, &Condition::rank) > 0;
  };
  CHECK_FALSE(has_loss(violated - 1_ms));
  CHECK(has_loss(violated));
  CHECK(has_loss(run.file.reached()));
}

TEST_CASE("claim: it is chosen by show, result, expect and the system, in this order") {
  std::string text;
  const auto claimed_with = [&](const char* line) { return claimed_figure(hanging_system(text += line)).subject; };
  CHECK(claimed_with("") == "success_rate");
  CHECK(claimed_with("expect: [{ metric: retries, of: user, is: 0 }]\n") == "retries");
  CHECK(claimed_with("result: It had {utilization of shop} and {goodput of user}.\n") == "goodput");
  CHECK(claimed_with("show: { claim: requests of shop }\n") == "requests");

  Scenario without_clients = test::scenario_of("leader-election/first-election");
  without_clients.result = {};
  without_clients.expectations.clear();
  CHECK(claimed_figure(without_clients).subject == "leaderless_time");
}

TEST_CASE("claim: a wrong show.claim is an error") {
  const std::pair<const char*, const char*> cases[] = {{"sucess_rate", "success_rate"},
                                                       {"goodput of nobody", "nobody"},
                                                       {"latency", "p99 latency"},
                                                       {"utilization of shop", "end of a run"},
                                                       {"goodput during lunch", "window"},
                                                       {"{goodput}", "without braces"},
                                                       {"''", "one figure"}};
  for (const auto& [figure, message] : cases) {
    const auto scenario = load_hanging_system(std::string("show:\n  claim: ").append(figure));
    REQUIRE_FALSE(scenario);
    CHECK_THAT(scenario.error().str(), Catch::Contains(message) && Catch::Contains("hang.yaml:10:"));
  }
}

TEST_CASE("claim: header and timeline are legible at every width") {
  const ClaimedRun run("strangler-fig/first-migration");
  const view::Marks marks(run.file);
  std::vector<Claim> claims(3, run.claim());
  claims[0].name = "With guards";
  claims[1].name = "Big bang";
  for (std::optional<double>& value : claims[1].values) value = value.value_or(0) / 2 + 0.1;
  claims[2].name = "A variant with a title that is much too long for a phone, and a second clause";
  const std::string headline =
      "checkout fails 40% of its requests, so the migration rolls it back. catalog has moved to its own service. One "
      "of three routes is retired.";
  for (const double width : {340, 599, 600, 900, 1366, 1900})
    for (const Duration since_start : {0_s, 5_s, 15500_ms, 20_s}) {
      const Instant time = Instant::at(since_start);
      CAPTURE(width, time.seconds());
      CHECK_THAT(check_framing_texts(draw_header(headline, claims, time, width)),
                 Catch::Contains(headline) && Catch::Contains("of requests go to new services"));
      const picture::Diagram timeline =
          draw_timeline(run.file, marks, claims, {.span = {{}, 20_s}, .width = width, .time = time, .seen = time});
      const std::string texts = check_framing_texts(timeline);
      CHECK_THAT(texts, Catch::Contains(width < 800 ? "Big bang: " + reading_at(claims[1], time).value : "Big bang"));
      CHECK((texts.find("outage") != std::string::npos) == (since_start > 14500_ms));
      double reached = 0;
      for (const picture::Shape& shape : timeline.shapes)
        if (shape.subject.type == "line") reached = std::max(reached, shape.points.back().x);
      CHECK(reached == Approx(width * time.seconds() / 20));
      check_framing_texts(
          draw_timeline(run.file, marks, claims, {.span = {Instant::at(15_s), 1_ms}, .width = width, .time = time}));
    }
  CHECK(chapters_of(run.file, marks, Instant::at(6_s)).back().name == "catalog: canary");
  CHECK(chapters_of(run.file, marks, Instant::max()).back().name == "checkout: rolled back");
}

TEST_CASE("claim: the headline has the cause, its effect and the reaction") {
  using Rank = Condition::Rank;
  const ClaimedRun run(hanging_system());
  const ContentReader reader(run.file);
  CHECK(headline_of(reader, {.conditions = {{Rank::steady, "all is well"},
                                            {Rank::transition, "the breaker is open", "user"},
                                            {Rank::fault, "user is slow", "user", false, Fact::fault},
                                            {Rank::fault, "shop is down", "shop", false, Fact::fault},
                                            {Rank::failing, "most requests fail", "user"}}}) ==
        "shop is down, user is slow, and most requests fail. The breaker is open.");
  CHECK(headline_of(reader, {.conditions = {{Rank::fault, "shop-1 is down"}, {Rank::transition, "shop-1 is down"}}}) ==
        "shop-1 is down.");
}

}  // namespace
}  // namespace orrery::scene
