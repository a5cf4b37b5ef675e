#include "teaching/challenge/stage.h"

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
  const auto summary = [&](Verdict verdict, std::optional<double> value, std::optional<FigureRange> range = {}) {
    RunResult result;
    result.expectations = {
        {"", 0, {verdict, "", JudgedValue{.unit = MetricUnit::percent, .value = value, .range = range}}}};
    return summary_of(stage, design, scenario, result);
  };
  CHECK(summary(Verdict::failed, 0.7125) == "Sales: 71.25%; the goal is at least 99%");
  CHECK(summary(Verdict::held, 1) == "Sales: 100%");
  CHECK(summary(Verdict::undecided, {}) == "Sales: nothing was measured; the goal is at least 99%");
  CHECK(summary(Verdict::undecided, 1, FigureRange{0.5, 1, 7}) ==
        "Sales: 50% to 100% with the 7 unanswered requests; the goal is at least 99%");
}

}  // namespace orrery::challenge::shop
