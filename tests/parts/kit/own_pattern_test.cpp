// What a pattern gets for nothing: the `orrery` command, linked with a table of its own that has one pattern more.
#include <string>
#include <vector>

#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "apps/cli/cli_fixture.h"

namespace orrery::test {

namespace {

Outcome with_lanterns(const std::vector<std::string>& arguments) {
  return run_command(built_file("tests/parts/kit/orrery_lantern"), arguments);
}

constexpr const char* kScenario = R"(orrery: 1
title: Two lanterns
run_for: 10s
system:
  lamp: { kind: lantern, count: 2, burns: 3s }
expect:
  - { invariants: all }
  - { metric: times_lit, of: lamp, is: 6 }
  - { metric: burning_time, of: lamp, stat: p50, is: 3s }
  - { event: lantern_lit, of: any lamp, at_least: 1 }
  - { state: light, of: lamp-1, is: burning, during: 1s..3s }
)";

}  // namespace

TEST_CASE("a pattern that only its own table knows has its story, metrics and invariants in a run") {
  const ScenarioFile file(kScenario);
  const Outcome run = with_lanterns({"run", file.path(), "--metrics"});
  INFO(run.out << run.err);
  CHECK(run.exit_code == 0);
  CHECK(has(run.out, "lamp-1  is lit for the time after 1"));
  CHECK(has(run.out, "lamp-1  goes out (also lamp-2)"));
  CHECK(has(folded(run.out), "times_lit of lamp 6"));
  CHECK(has(folded(run.out), "burning_time of lamp p50 3.00 s"));
  CHECK(has(run.out, "lights-in-turn"));
}

TEST_CASE("it is listed, described and part of the schema", "[slow]") {
  CHECK(has(with_lanterns({"list", "--all"}).out, "It burns for a while and goes out."));
  const Outcome pattern = with_lanterns({"describe", "lantern"});
  for (const char* part :
       {"lantern: a pattern", "times_lit", "lights-in-turn", "a node kind of lantern", "how long it burns"})
    CHECK(has(pattern.out, part));
  CHECK(has(folded(with_lanterns({"describe", "lantern_lit"}).out), "NODE is lit for the time after N"));
  const auto schema = nlohmann::json::parse(with_lanterns({"schema"}).out);
  CHECK(has(schema.dump(), "\"lantern\""));
  CHECK(has(schema.dump(), "\"times_lit\""));
}

TEST_CASE("the page of a run shows its states as they are declared") {
  const ScenarioFile file(kScenario);
  const ScenarioFile trace("");
  REQUIRE(with_lanterns({"run", file.path(), "--quiet", "--trace", trace.path()}).exit_code == 0);
  const std::string page = with_lanterns({"export", trace.path(), "--to", "html"}).out;
  CHECK(has(page, "lamp-1: burning"));
  CHECK(has(page, "lamp-1: dark"));
  // The cards' borders, in picture::Ink::in_charge and refusing.
  CHECK(has(page, "\"stroke\":[6,0,1]"));
  CHECK(has(page, "\"stroke\":[8,0,1]"));
}

TEST_CASE("the mistakes in its scenarios are told with its own words") {
  const ScenarioFile file(
      "orrery: 1\nrun_for: 1s\nsystem: { lamp: { kind: lantern, burnz: 1s } }\n"
      "expect: [{ metric: times_lid, of: lamp, is: 1 }]\n");
  const Outcome outcome = with_lanterns({"validate", file.path()});
  CHECK(outcome.exit_code == 2);
  CHECK(has(outcome.err + outcome.out, "did you mean 'burns'"));
  CHECK(has(outcome.err + outcome.out, "did you mean 'times_lit'"));
}

}  // namespace orrery::test
