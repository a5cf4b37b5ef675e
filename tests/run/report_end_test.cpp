// What a run ends with: its sentence, the figures that it is about, and what was expected, on one screen.
#include "run/report_end.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include <catch2/catch.hpp>

#include "scenario/loader.h"
#include "support/golden_text.h"

using namespace orrery;
using namespace orrery::literals;
using orrery::test::check_golden_text;

namespace {

const std::string kCascade =
    "orrery: 1\ntitle: A test\nrun_for: 30s\nsystem:\n  user: { kind: client, calls: { shop: { timeout: 1s } } }\n"
    "  shop: { kind: service }\nfaults:\n  - { id: bad, during: 10s..20s, slow: shop, factor: 2 }\n";
const std::string kVariants = "variants: [ { id: patient }, { id: hedged } ]\n";

Scenario scenario(const std::string& more, const std::string& variant = {}) {
  ScenarioText source;
  source.shown_name = source.name = "test.yaml";
  source.text = kCascade + more;
  LoadOptions options;
  options.variant = variant;
  auto loaded = load_scenario_text(source, options);
  INFO((loaded ? std::string() : loaded.error().str()));
  REQUIRE(loaded);
  return *std::move(loaded);
}

// A run of ten seconds that measured these figures for the sentence.
RunResult ended(const std::string& variant, std::vector<MetricFinding> figures) {
  RunResult result;
  result.variant = variant;
  result.end = result.planned_end = Instant::at(10_s);
  result.told = std::move(figures);
  return result;
}

std::string said(const std::string& sentence, const MetricFinding& figure) {
  const Scenario one = scenario("result: \"" + sentence + "\"\n");
  const RunResult result = ended("", {figure});
  return sentence_text(outline_of({&one, 1}).sentence, {&result, 1});
}

}  // namespace

TEST_CASE("a share is all or none only where it is") {
  const auto served = [](double share) {
    return said("It served {success_rate of user} of them.", {"success_rate", "", "user", share});
  };
  CHECK(served(1) == "It served all of them.");
  CHECK(served(0) == "It served none of them.");
  CHECK(served(0.99999) == "It served 99.99% of them.");
  CHECK(served(0.9987) == "It served 99.9% of them.");
  CHECK(served(0.00001) == "It served less than 0.01% of them.");
  CHECK(served(0.0204) == "It served 2% of them.");
  CHECK(served(0.755) == "It served 76% of them.");
  CHECK(said("{success_rate of user} succeeded.", {"success_rate", "", "user", 1.0}) == "100% succeeded.");
}

TEST_CASE("a figure is said in its unit, and what never came as never") {
  CHECK(said("It gave {goodput of user}.", {"goodput", "", "user", 308.2}) == "It gave 308 per second.");
  CHECK(said("{attempts_per_operation of user} tries.", {"attempts_per_operation", "", "user", 1.5}) == "1.5 tries.");
  CHECK(said("Well after: {time_to_recover of user}.",
             {"time_to_recover", "", "user", std::numeric_limits<double>::infinity()}) == "Well after: never.");
}

TEST_CASE("a sentence with a figure that was not measured says that instead") {
  CHECK(said("Half took {p50 latency of user}.", {"latency", "p50", "user", std::nullopt}) ==
        "Nothing was measured for the p50 latency of user.");
}

TEST_CASE("a run that was changed, cut short or failed prints the figures of its sentence and none of the claims") {
  const Scenario one = scenario("result: The shop recovered and served {success_rate of user} of the requests.\n");
  const Sentence sentence = outline_of({&one, 1}).sentence;
  RunResult run = ended("", {{"success_rate", "", "user", 0.5}});
  REQUIRE(sentence_text(sentence, {&run, 1}) == "The shop recovered and served 50% of the requests.");
  bool other_checks_held = true;
  SECTION("changed") { run.overrides = {{"system.shop.workers", "1"}}; }
  SECTION("cut short") { run.end = Instant::at(5_s); }
  SECTION("failed") { run.expectations.push_back({"a claim", 1, {Verdict::failed, ""}}); }
  SECTION("undecided") { run.expectations.push_back({"a claim", 1, {Verdict::undecided, ""}}); }
  SECTION("failed against another variant") { other_checks_held = false; }
  CHECK(sentence_text(sentence, {&run, 1}, other_checks_held) == "Success rate of user: 50%.");
  CHECK(sentence_text({{"The shop recovered."}, {}}, {&run, 1}, other_checks_held).empty());
}

TEST_CASE("a sentence that names variants is told once, another of each variant") {
  const std::vector<RunResult> results{
      ended("patient", {{"success_rate", "", "user", 0.5}, {"success_rate", "", "", {}}}),
      ended("hedged", {{"success_rate", "", "", {}}, {"success_rate", "", "user", 1.0}})};
  const std::string own = kVariants +
                          "result: \"{patient: success_rate of user} of them patiently, {hedged: success_rate of user} "
                          "of them hedged.\"\n";
  const std::vector<Scenario> named{scenario(own, "patient"), scenario(own, "hedged")};
  CHECK(sentence_text(outline_of(named).sentence, results) == "50% of them patiently, all of them hedged.");

  const std::string each = kVariants + "result: \"{success_rate of user} succeeded.\"\n";
  const std::vector<Scenario> unnamed{scenario(each, "patient"), scenario(each, "hedged")};
  const std::vector<RunResult> both{ended("patient", {{"success_rate", "", "user", 0.5}}),
                                    ended("hedged", {{"success_rate", "", "user", 0.7}})};
  CHECK(sentence_text(outline_of(unnamed).sentence, both) == "patient: 50% succeeded.\nhedged: 70% succeeded.");

  const std::string same = kVariants + "result: Patience paid.\n";
  const std::vector<Scenario> without_figures{scenario(same, "patient"), scenario(same, "hedged")};
  CHECK(sentence_text(outline_of(without_figures).sentence, both) == "Patience paid.");
}

TEST_CASE(
    "without a sentence of its own a scenario is told by what it expects, first by what tells its variants apart") {
  const std::string expected =
      "expect:\n  - { invariants: all }\n  - { metric: goodput, of: user, at_least: 1/s }\n"
      "  - { metric: success_rate, of: user, during: 10s..20s, at_least: 90%, variant: hedged }\n";
  const Scenario alone = scenario("expect:\n  - { metric: goodput, of: user, at_least: 1/s }\n");
  const RunResult run = ended("", {{"goodput", "", "user", 12.3}});
  CHECK(sentence_text(outline_of({&alone, 1}).sentence, {&run, 1}) == "Goodput of user: 12 per second.");

  const std::vector<Scenario> variants{scenario(kVariants + expected, "patient"),
                                       scenario(kVariants + expected, "hedged")};
  const MetricFinding half{"success_rate", "", "user", 0.5};
  const MetricFinding whole{"success_rate", "", "user", 1.0};
  const std::vector<RunResult> results{ended("patient", {half, half}), ended("hedged", {whole, whole})};
  const Outline outline = outline_of(variants);
  CHECK(sentence_text(outline.sentence, results) ==
        "Success rate of user from 10 s to 20 s: 50% (patient) and 100% (hedged).");
  REQUIRE(outline.topics.size() == 2);
  CHECK(outline.topics[0].subject == "success_rate");
  CHECK(outline.topics[1].subject == "goodput");

  const Scenario silent = scenario("");
  CHECK(sentence_text(outline_of({&silent, 1}).sentence, {&run, 1}).empty());
}

TEST_CASE("however much there is to tell, an end has at most thirty lines, and what failed comes first") {
  std::vector<RunResult> results{ended("patient", {}), ended("hedged", {})};
  for (RunResult& result : results) {
    result.fingerprint = "00112233445566778899aabbccddeeff";
    for (int phase = 0; phase < 3; ++phase) {
      PhaseFinding& found = result.topics.emplace_back();
      found.name = "phase " + std::to_string(phase);
      found.begin = Instant::at(Duration::seconds(phase));
      found.end = Instant::at(Duration::seconds(phase + 1));
      for (const char* metric : {"goodput", "success_rate", "retries", "attempts", "operations"})
        found.metrics.push_back({metric, "", "user", 0.5});
    }
    for (int i = 1; i <= 40; ++i)
      result.expectations.push_back(
          {"claim " + std::to_string(i), i, {i == 40 ? Verdict::failed : Verdict::held, "2 (at most 3)"}});
  }
  results[1].expectations[1].finding.figure = "3 (at most 3)";
  results[1].invariants = {
      {"one-vote-per-term", "one vote a term", 9, {{Instant::at(2_s), "server-1", "votes twice"}}, 4}};
  const std::string text = end_text({}, results, {}, Paint(), {});
  CHECK(static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n')) <= kEndLines);
  const std::string goldens = ORRERY_SOURCE_DIR "/tests/run/golden/";
  check_golden_text(goldens + "end.txt", text);
  check_golden_text(goldens + "short_end.txt", short_end_text(results, {}, Paint(), {}));
}
