#include "challenge/stage.h"

#include "shop.h"

namespace orrery::challenge::shop {

TEST_CASE("a stage takes its load, faults and seed from the challenge") {
  const auto text_of = [](const Design& design) { return stage_text(rules(), rules().stages.front(), design); };
  const Scenario scenario = load_scenario_text(text_of(edited(after({}), "rate=20/s", "rate=1/s"))).value();
  CHECK(scenario.groups.front().values.text("arrivals") == "poisson rate=50/s");
  CHECK(scenario.seed == 4);
  CHECK(scenario.faults.size() == 1);
  CHECK(load_scenario_text(text_of(after({"cache"}))).value().faults.size() == 2);
  CHECK_THAT(text_of(after({"more-instances at web"})).text, Catch::Contains("crash: web-1"));
}

TEST_CASE("a stage's summary gives the figure, and the goal if it is missed") {
  const Stage& stage = rules().stages.front();
  const Design design = after({});
  const Scenario scenario = load_scenario_text(stage_text(rules(), stage, design)).value();
  CHECK(goals_of(stage, design) == std::vector<std::string>{"Sales: at least 99%"});
  RunResult result;
  result.expectations = {{"", 0, {Verdict::failed, "71.25% (at least 99%)"}}};
  CHECK(summary_of(stage, design, scenario, result) == "Sales: 71.25%; the goal is at least 99%");
  result.expectations = {{"", 0, {Verdict::held, "100.00% (at least 99%)"}}};
  CHECK(summary_of(stage, design, scenario, result) == "Sales: 100%");
}

}  // namespace orrery::challenge::shop
