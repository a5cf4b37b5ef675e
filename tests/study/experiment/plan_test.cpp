#include "study/experiment/planning/plan.h"

#include <fstream>

#include <catch2/catch.hpp>

#include "study/experiment/analysis/summary.h"
#include "study/experiment/planning/experiment_file.h"
#include "support/temporary_folder.h"

using namespace orrery;
using namespace orrery::experiment;

namespace {

using Texts = std::vector<std::string>;

Texts level_names(const Experiment& experiment) {
  Texts names;
  for (const Level& level : experiment.levels) names.push_back(level.name);
  return names;
}

Question question(std::vector<Factor> vary) {
  Question question;
  question.scenario = "leader-election/leader-crash";
  question.vary = std::move(vary);
  return question;
}

// An experiment file with this content, read and planned.
tl::expected<Experiment, std::string> planned(const std::string& text) {
  const test::TemporaryFolder folder;
  const std::string path = (folder.path() / "mine.experiment.yaml").string();
  std::ofstream(path) << text;
  return read_experiment(path).and_then(plan);
}

const std::string kHead = "experiment: 1\ntitle: Mine\nscenario: leader-election/leader-crash\n";

}  // namespace

TEST_CASE("a range of values is written out, by steps or by a factor") {
  CHECK(expand_values("3 to 9 by 2").value() == Texts{"3", "5", "7", "9"});
  CHECK(expand_values("0.1s to 0.3s by 0.1s").value() == Texts{"0.1s", "0.2s", "0.3s"});
  CHECK(expand_values("1ms to 9ms times 2").value() == Texts{"1ms", "2ms", "4ms", "8ms"});
  CHECK(expand_values("poisson rate=5/s to 15/s by 5/s").value() ==
        Texts{"poisson rate=5/s", "poisson rate=10/s", "poisson rate=15/s"});
  CHECK(expand_values("3 to 5").value() == Texts{"3", "4", "5"});
  CHECK(expand_values("75ms..150ms").value() == Texts{"75ms..150ms"});
  for (const char* wrong :
       {"3s to 9s", "0.5 to 2", "9 to 3 by 1", "1ms to 5MB by 1ms", "3 to 9 by 0", "3 to 9 times 1", "a to b by 1"})
    CHECK_FALSE(expand_values(wrong).has_value());
}

TEST_CASE("commas divide values where they stand in no bracket") {
  const auto factor = read_factor("system.client.mix={ get: 80%, put: 20% }, { get: 20%, put: 80% }");
  REQUIRE(factor.has_value());
  CHECK(factor->rows == std::vector<Texts>{{"{ get: 80%, put: 20% }"}, {"{ get: 20%, put: 80% }"}});
  CHECK_FALSE(read_factor("system.server.count").has_value());
}

TEST_CASE("every combination of the factors is a level, and one factor's paths change together") {
  const auto experiment =
      plan(question({{{"system.server.count"}, {{"3"}, {"5"}}},
                     {{"system.server.heartbeat", "system.server.election_timeout"}, {{"20ms", "75ms..150ms"}}}}));
  REQUIRE(experiment.has_value());
  CHECK(level_names(*experiment) == Texts{"count 3, heartbeat 20ms", "count 5, heartbeat 20ms"});
  CHECK(experiment->levels[1].scenario.groups.front().count == 5);
}

TEST_CASE("without a factor the variants are the levels, and the scenario's sentence says what is measured") {
  Question asked;
  asked.scenario = "leader-election/split-votes";
  const auto experiment = plan(asked);
  REQUIRE(experiment.has_value());
  CHECK(level_names(*experiment) == Texts{"narrow", "wide"});
  REQUIRE(experiment->measures.size() == 1);
  CHECK(experiment->measures.front().text == "p50 election_time of server");
}

TEST_CASE("what cannot be varied or measured is refused with its place") {
  const auto path = plan(question({{{"system.sever.count"}, {{"3"}}}}));
  REQUIRE_FALSE(path.has_value());
  CHECK_THAT(path.error(), Catch::Contains("did you mean 'server'"));
  Question measure = question({});
  measure.measures = {"p99 latncy of client"};
  const auto wrong = plan(measure);
  REQUIRE_FALSE(wrong.has_value());
  CHECK_THAT(wrong.error(), Catch::Contains("--measure") && Catch::Contains("did you mean 'latency'"));
}

TEST_CASE("a file asks as the command line does, with published figures beside ours") {
  const auto experiment = planned(kHead + R"(vary:
  - { system.server.election_timeout: [75ms..150ms, 150ms..300ms] }
seeds: 1..20
measures: [leaderless_time of server during 2s..10s, success_rate of client]
published:
  - { level: 150ms..300ms, stat: p50, is: 171ms, within: 5% }
  - { measure: success_rate of client, is: 99%, within: 2% }
)");
  REQUIRE(experiment.has_value());
  CHECK(experiment->name == "mine");
  CHECK(experiment->levels.size() == 2);
  CHECK(experiment->seeds.count() == 20);
  REQUIRE(experiment->published.size() == 2);
  CHECK(experiment->published[0].level == 1);
  CHECK(experiment->published[0].value == 171e6);
  CHECK(experiment->published[0].tolerance == Approx(0.05 * 171e6));
  // Of a share the tolerance is in points.
  CHECK(experiment->published[1].tolerance == Approx(0.02));
}

TEST_CASE("a published value can be a bound or a multiple of another level") {
  const auto holds = [](const std::string& claim) {
    const Experiment experiment = planned(kHead + "vary: [{ system.server.count: [3, 5] }]\nmeasures: [elections]\n" +
                                          "published: [{ level: 5, is: " + claim + " }]\n")
                                      .value();
    Summary summary;
    summary.figures.push_back(figures_of({{SeedFigure{1, 40}}, {SeedFigure{1, 10}}}));
    return compare(experiment, summary).at(0).holds();
  };
  for (const char* claim : {"10", "11, within: 1", "at most 10", "at least 9", "0.25 times 3", "at most 0.3 times 3"}) {
    INFO(claim);
    CHECK(holds(claim));
  }
  for (const char* claim : {"11", "12, within: 1", "at most 9", "at least 11", "4 times 3", "at most 0.2 times 3"}) {
    INFO(claim);
    CHECK_FALSE(holds(claim));
  }
  CHECK_THAT(planned(kHead + "measures: [elections]\npublished: [{ is: at most 3, within: 1 }]").error(),
             Catch::Contains(":5:13: error: within cannot be combined"));
  CHECK_THAT(planned(kHead + "published: [{ is: 2 times other }]").error(), Catch::Contains("no level 'other'"));
}

TEST_CASE("mistakes in a file are named with their lines") {
  const auto error_of = [](const std::string& text) { return planned(kHead + text).error(); };
  CHECK_THAT(error_of("seeds: 5..1\n"),
             Catch::Contains("mine.experiment.yaml:4:1: error: seeds: expected FIRST..LAST"));
  CHECK_THAT(error_of("mesures: [x]\n"), Catch::Contains("did you mean 'measures'?"));
  CHECK_THAT(error_of("vary:\n  - { system.server.count: [3, 5], run_for: [1s] }\n"),
             Catch::Contains(":5:36: error: run_for has 1 values but system.server.count has 2"));
  CHECK_THAT(error_of("published:\n  - { level: none-such, is: 1ms }\n"),
             Catch::Contains(":5:5: error: there is no level 'none-such'"));
}
