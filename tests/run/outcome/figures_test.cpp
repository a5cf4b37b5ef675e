// The badge, the headline, the large figure and the chart share one measure and one period.
#include <algorithm>
#include <random>

#include <fmt/format.h>

#include "parts/kit/captions.h"
#include "run/badge.h"
#include "run/outcome/watched_run.h"
#include "scenario/library.h"
#include "support/suite.h"
#include "view/claim/figures.h"
#include "view/claim/framing.h"
#include "view/comparison/runs_compared.h"

namespace orrery::view::figure_tests {
namespace {

using namespace literals;
using Catch::Contains;
using picture::Ink;
using picture::Shape;
using Settings = std::vector<std::pair<std::string, std::string>>;

Scenario ownSystem(const std::string& name, const Settings& settings = {}) {
  return test::loaded(ORRERY_SOURCE_DIR "/tests/run/outcome/systems/" + name + ".yaml", {"", settings});
}

// What the user sees at one moment.
struct Screen {
  Screen(const WatchedRun& run, const scene::Claim& claim, Instant time)
      : figures(scene::figures_of({&claim, 1}, time, 490, {13})),
        large(figures.at(0).reading),
        chart(scene::draw_timeline(run.file, run.marks, {&claim, 1},
                                   {.span = {{}, claim.end.since_start()}, .time = time}, &scale)) {}

  // The large dot at the playhead; nullptr if the line has no value there.
  const Shape* dot() const {
    const auto found = std::ranges::find_if(
        chart.shapes, [](const Shape& one) { return one.form == picture::Form::marker && one.size == 5; });
    return found == chart.shapes.end() ? nullptr : &*found;
  }
  double plotted() const {
    REQUIRE(dot() != nullptr);
    return scale.value_at(dot()->points[0].y);
  }
  bool hasLabel(const std::string& text) const { return std::ranges::count(chart.shapes, text, &Shape::text) > 0; }
  bool hasLateBand() const {
    return std::ranges::any_of(
        chart.shapes, [](const Shape& one) { return one.form == picture::Form::series && one.fill.ink == Ink::slow; });
  }

  std::vector<scene::Figure> figures;
  scene::Reading large;
  scene::PlotScale scale;
  picture::Diagram chart;
};

std::string badgeText(const WatchedRun& run) { return badge_of(run.run.scenario, run.run.result).text; }

std::string cardText(const scene::Card& card) {
  std::string text;
  for (const scene::Part& part : card.parts) text += part.label.text + "|";
  return text;
}

scene::Content contentAt(const WatchedRun& run, Instant time) {
  run_file::FrameReader frames(run.file);
  return scene::ContentReader(run.file).at(frames.at(time));
}

TEST_CASE("figures: a lost majority is red everywhere, and the figure covers both crashes") {
  const WatchedRun before(test::loaded("leader-election/first-failover"));
  const WatchedRun after(
      test::loaded("leader-election/first-failover", {"",
                                                      {{"run_for", "6800ms"},
                                                       {"faults.one", "{ at: 3s, crash: leader of server }"},
                                                       {"faults.two", "{ at: 4500ms, crash: leader of server }"}}}));
  const scene::Claim claim = after.claim();
  const Screen end(after, claim, claim.end);
  CHECK(badge_of(after.run.scenario, after.run.result).light == Light::red);
  CHECK_THAT(scene::consequence_text(before.run, after.run, after.file, &claim),
             Contains("no leader") && Contains("majority") && Contains(end.large.value));
  CHECK_THAT(badgeText(after), Contains("no leader since 4.5 s"));
  CHECK_THAT(contentAt(after, claim.end).closing, Contains("no leader"));
  CHECK(end.figures.size() == 1);
  CHECK(end.large.ink == Ink::refusing);
  CHECK(end.plotted() == Approx(2.6e9).epsilon(0.05));
  CHECK(end.large.value == short_figure(MetricUnit::duration, end.plotted()));
  CHECK(end.hasLabel("no leader"));
  const scene::Content stage = contentAt(after, Instant::at(6_s));
  CHECK(stage.headings.at("server").text == "no leader");
  CHECK_THAT(scene::headline_of(scene::ContentReader(after.file), stage), Contains("majority"));

  const RunsCompared compared = compareRuns(before.file.path(), after.file.path(), [] { return true; }).value();
  const auto row = std::ranges::find(compared.figures.all, "leaderless_time of server", &FigureChange::name);
  REQUIRE(row != compared.figures.all.end());
  CHECK(row->before == scene::lead_reading(before.claim(), Instant::max()).value);
  CHECK(row->after == end.large.value);
}

TEST_CASE("figures: a command keeps the measure of the scene") {
  const WatchedRun shards(test::loaded("sharding/first-rebalance"));
  const WatchedRun grown(shards.with(shards.actionAt(1, "add-shard: shard-4")));
  scene::Claim claim = grown.claim();
  CHECK_THAT(scene::consequence_text(shards.run, grown.run, grown.file, &claim),
             Contains(Screen(grown, claim, claim.end).large.value + " of chunks"));
  CHECK_THAT(cardText(contentAt(grown, claim.end).nodes.back()), Contains("shard-4 took 4 chunks from shard-3"));

  const WatchedRun migration(test::loaded("strangler-fig/first-migration"));
  const WatchedRun undone(migration.with(migration.actionAt(0.37, "state: legacy")));
  claim = undone.claim();
  CHECK(Screen(undone, claim, claim.end).large.value == "0%");
  CHECK_THAT(scene::consequence_text(migration.run, undone.run, undone.file, &claim),
             Contains("0% of requests go to new services. No request failed because of it."));
}

TEST_CASE("figures: the late requests of a cured storm are no failures, and are counted as in the badge (long)") {
  const WatchedRun run(
      test::loaded("ambassador/retry-storm", {"no-budget", {{"system.ambassador.calls.backend.timeout", "2s"}}}));
  const RunOutcome outcome = run_outcome(run.run.scenario, run.run.result);
  const std::string failed = cost_figure(outcome, Cost::failed), late = cost_figure(outcome, Cost::late);
  const scene::Claim claim = run.claim();
  const Screen end(run, claim, claim.end);
  CHECK_THAT(badgeText(run), Contains(failed + " requests failed") && Contains(late + " requests were late"));
  CHECK_THAT(end.large.caption, Contains(fmt::format("{} failed, {} were late (whole run)", failed, late)));
  CHECK(end.hasLateBand());
  CHECK(Screen(run, claim, Instant::at(11400_ms)).large.ink == Ink::slow);
  for (const Shape& shape : end.chart.shapes)
    if (shape.subject.type == "line" && shape.stroke_width == 2.5)
      for (const picture::Point point : shape.points) CHECK(end.scale.value_at(point.y) > 0.5);
}

TEST_CASE("figures: a client whose requests are late looks different from one whose requests fail") {
  const WatchedRun run(ownSystem("monitor", {{"faults.down", "{ at: 4s, crash: api-1, for: 8s }"}}));
  const scene::Claim claim = run.claim();
  const Screen screen(run, claim, Instant::at(11800_ms));
  REQUIRE(screen.figures.size() == 2);
  CHECK(screen.large.value == "50%");
  CHECK(screen.large.ink == Ink::refusing);
  CHECK(screen.figures[1].reading.value == "100%");
  CHECK(screen.figures[1].reading.ink == Ink::slow);
  CHECK_THAT(screen.figures[1].name, Contains("buyer"));
  CHECK_THAT(screen.figures[1].reading.period, Contains("are late"));
  CHECK(screen.hasLateBand());
  CHECK_THAT(badgeText(run), Contains("failed") && Contains("late"));
}

TEST_CASE("figures: the messages that a dead worker holds are as old as its crash") {
  const WatchedRun run(ownSystem("work-queue"));
  const scene::Claim claim = run.claim();
  const Screen screen(run, claim, Instant::at(12_s));
  CHECK_THAT(screen.large.caption, Contains("unfinished"));
  CHECK(screen.large.ink != Ink::serving);
  CHECK(screen.plotted() == Approx(4e9).epsilon(0.05));
}

TEST_CASE("figures: a run with more load, and a repaired run, keep the measure of the backlog", "[slow]") {
  const scene::Claim first = WatchedRun(ownSystem("orders")).claim();
  REQUIRE(first.metric->harm == Harm::backlog);
  const WatchedRun loaded(ownSystem("orders", {{"system.buyer.arrivals", "poisson rate=160/s"}}));
  const scene::Claim more = loaded.claim(first.legacy);
  CHECK(more.metric == first.metric);
  CHECK(Screen(loaded, more, Instant::at(9500_ms)).plotted() > 1e9);

  const WatchedRun repaired(ownSystem("orders", {{"faults.fault-1.enabled", "false"}}));
  const scene::Claim cured = repaired.claim(first.legacy);
  CHECK(cured.metric == first.metric);
  CHECK(repaired.claim(cured.legacy).metric == first.metric);
  CHECK(repaired.claim().metric != first.metric);
  // A measure that shows nothing in either run gives way to a new harm.
  const WatchedRun broken(ownSystem("orders", {{"faults.fault-1", "{ at: 8s, crash: api, for: 2s }"}}));
  CHECK(broken.claim(cured.legacy).metric->name == "success_rate");
  CHECK(broken.claim(first.legacy).metric == first.metric);
}

TEST_CASE("figures: at a violation, the figure and the chart show the loss") {
  const WatchedRun run(ownSystem(
      "built", {{"faults.crash-1", "{ at: 40ms, partition: database-1 <-> others of database }"}, {"run_for", "1s"}}));
  const scene::Claim claim = run.claim();
  const RunFinding& loss = *std::ranges::find(run.run.result.findings, Harm::lost_data, &RunFinding::kind);
  const Instant violated = run.file.violations().at(0).time;
  const Screen screen(run, claim, violated);
  CHECK_THAT(screen.large.caption, Contains("commits lost"));
  CHECK(screen.large.value == short_figure(MetricUnit::count, loss.amount));
  CHECK(screen.plotted() == Approx(loss.amount));
  CHECK(claim.values[claim.index_at(violated - 1_ms)] == 0);
}

// The second method reads the table of operations.
void checkOverallSuccess(const WatchedRun& run, const scene::Claim& claim) {
  double ended = 0, good = 0;
  for (const run_file::Operation& one : run.file.operations(RecordId{1}, run.file.last())) {
    if (!one.took) continue;
    ++ended;
    good += one.outcome == "ok" ? 1 : 0;
  }
  CHECK(claim.closing.value_or(scene::ClosingFigure()).value == Approx(good / ended).margin(1.5 / ended));
}

TEST_CASE("figures: after any action on a starter, the figure is the chart's last value and covers it (sampled)") {
  const int actions = test::is_quick_suite() ? 1 : 10;
  std::mt19937 random(1);
  for (const LibraryEntry& entry : library_entries()) {
    if (entry.name.find("/first-") == std::string::npos) continue;
    const WatchedRun before(test::loaded(entry.name));
    const scene::Claim earlier = before.claim();
    for (int n = 0; n < actions; ++n) {
      const std::vector<Action> offered = before.actionsAt(static_cast<double>(random() % 101) / 100);
      const Action& action = offered.at(random() % offered.size());
      const WatchedRun after(before.with(action));
      const scene::Claim claim = after.claim(earlier.legacy);
      const Screen end(after, claim, claim.end);
      INFO(fmt::format("{} at {}: {}\n{}\n{}\n{} {}", entry.name, to_text(action.at), action.command.faults.back(),
                       badgeText(after), scene::consequence_text(before.run, after.run, after.file, &claim),
                       end.large.value, end.large.caption));
      CHECK(claim.metric == earlier.metric);
      if (!claim.closing && !claim.values.back()) {
        CHECK(end.dot() == nullptr);
        continue;
      }
      const double value = claim.closing ? claim.closing->value : claim.values.back().value_or(0);
      CHECK(end.large.value == short_figure(claim.metric->unit, value));
      CHECK(end.plotted() == Approx(value).margin(1e-9));
      CHECK(end.dot()->points[0].x == Approx(end.chart.width));
      // A measure without a good direction is the state that the action has left.
      if (claim.trailing && caption_of(*claim.metric).better == Better::neither) continue;
      CHECK(claim.closing.has_value() == claim.trailing.has_value());
      CHECK((claim.closing ? claim.closing->from : claim.begin) <= action.at);
      CHECK((claim.closing ? claim.closing->to : claim.until) >= claim.end);
      if (claim.metric->name == "success_rate" && claim.closing) checkOverallSuccess(after, claim);
    }
  }
}

}  // namespace
}  // namespace orrery::view::figure_tests
