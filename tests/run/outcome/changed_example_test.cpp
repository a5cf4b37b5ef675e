// The edit that goes with a change of a shipped scenario, and the runs that it gives.
#include "view/comparison/changed_example.h"

#include "run/badge.h"
#include "run/checks.h"
#include "run/goals.h"
#include "run/outcome/finished.h"
#include "run/outline.h"
#include "scenario/library.h"
#include "support/yaml_edits.h"
#include "view/actions/branch_scenario.h"
#include "view/comparison/figures_compared.h"

namespace orrery {
namespace {

using Catch::Contains;

constexpr const char* kFirstTrip = "circuit-breaker/first-trip";

std::string shipped_text(const std::string& name) { return read_scenario_text(name).value().text; }

std::string completed_text(const std::string& name, const std::string& text) {
  return view::withOriginalSetAside(scenario_text_as(text, name));
}

std::string with_replaced(std::string text, const std::string& old, const std::string& now) {
  REQUIRE_THAT(text, Contains(old));
  for (std::size_t at = text.find(old); at != std::string::npos; at = text.find(old, at + now.size()))
    text.replace(at, old.size(), now);
  return text;
}

// As `orrery run` runs the saved file.
scene::FinishedRun run_saved(const std::string& text, const std::string& variant = {}) {
  const auto scenario = load_scenario_text(scenario_text_as(text, "saved.yaml"), {variant, {}});
  if (!scenario) FAIL(scenario.error().str());
  return test::finished(*scenario);
}

std::string told_sentence(const Scenario& scenario) {
  const Outline outline = outline_of({&scenario, 1});
  const RunResult result = launch([&] { return run_scenario(scenario, {scenario.seed, {}, {}, &outline}); }).value();
  return sentence_text(outline.sentence, {&result, 1});
}

TEST_CASE("changed example: a saved run with one more shard passes, and misses a demonstration without the edit") {
  const std::string name = "sharding/first-rebalance";
  const std::string edited = view::withFault(shipped_text(name), "more", "{ at: 9s, add-shard: shard-4 }").value();
  const std::string longer = with_replaced(edited, "run_for: 14s", "run_for: 24s");
  const auto plain = run_saved(longer, "ring");
  CHECK(verdict_of(plain.result) == Verdict::failed);
  CHECK(badge_of(plain.scenario, plain.result).light == Light::red);

  const std::string text = completed_text(name, longer);
  const auto saved = run_saved(text, "ring");
  CHECK(verdict_of(saved.result) == Verdict::held);
  CHECK(badge_of(saved.scenario, saved.result).light == Light::green);
  CHECK_THAT(text, Contains("#   - { metric: ranges_moved, of: directory, is: 4, variant: ring }"));
  CHECK_THAT(told_sentence(saved.scenario), Contains("Ranges moved of directory: "));
  CHECK(completed_text(name, text) == text);
}

TEST_CASE("changed example: the harm that the original accepts fails a changed run") {
  REQUIRE(passes(verdict_of(run_saved(shipped_text(kFirstTrip)).result)));
  const std::string text =
      completed_text(kFirstTrip, with_replaced(shipped_text(kFirstTrip), "wait_open: 2s", "wait_open: 3s"));
  const RunResult result = run_saved(text).result;
  CHECK(objection_of(result).starts_with("failed requests at caller"));
  // The user can accept it again.
  const std::string accepted = text + HarmNames({&result, 1}).accept_line() + "\n";
  CHECK(completed_text(kFirstTrip, accepted) == accepted);
  CHECK(passes(verdict_of(run_saved(accepted).result)));
}

TEST_CASE("changed example: the user's own expectations stay, also after a group was renamed") {
  const std::string own = "  - { metric: trips, of: app, is: 7 }\n";
  const std::string renamed = with_replaced(shipped_text(kFirstTrip), "caller", "app");
  const std::string text = completed_text(kFirstTrip, with_replaced(renamed, "expect:\n", "expect:\n" + own));
  const Scenario scenario = run_saved(text).scenario;
  CHECK(scenario.accepted.empty());
  REQUIRE(std::ranges::count_if(scenario.expectations, describes_only_original) == 1);
  CHECK(scenario.expectations.front().is == "7");
}

TEST_CASE("changed example: only a change of the run causes the edit, and undoing that change undoes it") {
  const std::string original = shipped_text(kFirstTrip);
  const std::string reseeded = view::withSeed(original, 7).value() + "# a note\n";
  CHECK(completed_text(kFirstTrip, reseeded) == reseeded);
  const std::string changed = with_replaced(original, "wait_open: 2s", "wait_open: 3s");
  CHECK(completed_text("mine.yaml", changed) == changed);
  CHECK(completed_text(kFirstTrip, changed + "nonsense: [") == changed + "nonsense: [");
  const std::string text = completed_text(kFirstTrip, changed);
  REQUIRE(view::hasOriginalSetAside(text));
  CHECK(completed_text(kFirstTrip, with_replaced(text, "wait_open: 3s", "wait_open: 2s")) == original);
}

TEST_CASE("changed example: every shipped scenario keeps only its goals, and the standard of its variants", "[slow]") {
  for (const LibraryEntry& entry : library_entries()) {
    INFO(entry.name);
    ScenarioText source = read_scenario_text(entry.name).value();
    const std::vector<Scenario> before = ParsedScenario(source).load_each().value();
    if (std::ranges::any_of(before.front().groups, [](const Group& one) { return is_program(*one.kind); })) continue;
    source.text = view::withOriginalTakenOut(source);
    const std::vector<Scenario> after = ParsedScenario(source).load_each().value();
    for (const Scenario& variant : after) {
      CHECK(std::ranges::none_of(variant.expectations, describes_only_original));
      CHECK(variant.accepted.empty());
      CHECK_FALSE(has_words(variant.result));
    }
    CHECK(after.front().result.figures.size() == before.front().result.figures.size());
    CHECK(accepted_failures(after.front()) == accepted_failures(before.front()));
  }
}

TEST_CASE("the result about one crash is not told of a run that later loses its majority") {
  const std::string original = shipped_text("leader-election/first-failover");
  CHECK_THAT(told_sentence(run_saved(original).scenario), Contains("a follower took over"));
  std::string text = with_replaced(original, "run_for: 3s", "run_for: 8s");
  text = view::withFault(text, "first-dies", "{ at: 2800ms, crash: server-1, for: 2500ms }").value();
  text = view::withFault(text, "second-dies", "{ at: 2800ms, crash: server-2, for: 2500ms }").value();
  const auto [scenario, result] = run_saved(test::with_value(text, {"accept"}, "[leader outages]").value());
  REQUIRE(passes(verdict_of(result)));
  CHECK_THAT(told_sentence(scenario), !Contains("a follower took over"));
  CHECK_THAT(findings_instead_of(scenario.result, result), Contains("no leader") && Contains("majority"));
}

TEST_CASE("the same failures in a longer run are the same outcome") {
  const auto before = test::finished(test::loaded(kFirstTrip));
  const auto after = test::finished(test::loaded(
      kFirstTrip, {"", {{"run_for", "12s"}, {"faults.more", "{ at: 2050ms, crash: database, for: 2s }"}}}));
  REQUIRE(run_outcome(after.scenario, after.result)[Cost::failed] == 48);
  for (const auto& [first, second] : {std::pair(&before, &after), std::pair(&after, &before)}) {
    const view::FiguresCompared found =
        view::compareFigures({first->scenario, first->result}, {second->scenario, second->result});
    CHECK(found.trend == Trend::neutral);
    CHECK(found.conclusion == "The outcome is the same.");
    const auto failed = std::ranges::find(found.leading, "Failed requests", &view::FigureChange::label);
    REQUIRE(failed != found.leading.end());
    CHECK(failed->before == failed->after);
  }
}

}  // namespace
}  // namespace orrery
