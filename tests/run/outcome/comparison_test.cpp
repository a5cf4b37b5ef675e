#include <catch2/catch.hpp>

#include "base/core/random.h"
#include "run/outcome_change.h"

namespace orrery {
namespace {

using Changes = std::vector<CostChange>;

RunOutcome outcome_with(const std::vector<CostPart>& parts, double requests = 1000) {
  RunOutcome outcome{.parts = parts, .requests = requests, .length = Duration::seconds(10)};
  for (const CostPart& part : parts) outcome[part.cost] += part.cost == Cost::behind ? 1 : part.amount;
  return outcome;
}

CostPart by_fault(Cost cost, double amount, const std::string& key = "crash") { return {cost, "user", key, amount}; }
CostPart by_chance(double failed) { return {Cost::failed, "user", "", failed, MetricUnit::count, true}; }
CostPart lag_of(double seconds) { return {Cost::behind, "sink", "lag", seconds * 1e9, MetricUnit::duration}; }

TEST_CASE("a comparison names every cost that has changed, the most severe first") {
  const RunOutcome before = outcome_with({by_fault(Cost::late, 300)});
  const RunOutcome after = outcome_with({by_fault(Cost::failed, 400), by_fault(Cost::damaged, 1)});
  CHECK(compare(before, after) ==
        Changes{{Cost::damaged, Trend::worse}, {Cost::failed, Trend::worse}, {Cost::late, Trend::better}});
  CHECK(compare(after, before) ==
        Changes{{Cost::damaged, Trend::better}, {Cost::failed, Trend::better}, {Cost::late, Trend::worse}});
  CHECK(compare(after, after).empty());
}

TEST_CASE("a few failures count if they met a fault, but not if they are chance") {
  CHECK(compare(outcome_with({}), outcome_with({by_chance(4)})).empty());
  CHECK(compare(outcome_with({}, 1), outcome_with({by_chance(1)}, 1)).empty());
  CHECK(compare(outcome_with({}), outcome_with({by_fault(Cost::failed, 4)})) == Changes{{Cost::failed, Trend::worse}});
  CHECK(compare(outcome_with({by_chance(200)}), outcome_with({by_chance(200), by_fault(Cost::failed, 4)})) ==
        Changes{{Cost::failed, Trend::worse}});
  CHECK(compare(outcome_with({by_fault(Cost::failed, 5)}), outcome_with({by_fault(Cost::failed, 4)})).empty());
}

TEST_CASE("more load with the same share of failures is no change, and neither is a longer run with the same count") {
  CHECK(compare(outcome_with({by_chance(200)}), outcome_with({by_chance(400)}, 2000)).empty());
  RunOutcome longer = outcome_with({by_fault(Cost::failed, 200)}, 2000);
  longer.length = Duration::seconds(20);
  CHECK(compare(outcome_with({by_fault(Cost::failed, 200)}), longer).empty());
}

TEST_CASE("a total hides neither a new kind of damage nor a longer lag") {
  const CostPart usual = by_fault(Cost::damaged, 900, "data_duplicated");
  CHECK(compare(outcome_with({usual}), outcome_with({usual, by_fault(Cost::damaged, 1, "data_lost")})) ==
        Changes{{Cost::damaged, Trend::worse}});
  CHECK(compare(outcome_with({lag_of(10)}), outcome_with({lag_of(11)})).empty());
  CHECK(compare(outcome_with({lag_of(10)}), outcome_with({lag_of(90)})) == Changes{{Cost::behind, Trend::worse}});
}

TEST_CASE("two samples of one rate seldom differ, and a tripled rate nearly always does") {
  RandomStream random(1, "outcome", "comparison");
  const auto sample = [&](int trials, double rate) {
    double cases = 0;
    for (int i = 0; i < trials; ++i) cases += random.chance(rate) ? 1 : 0;
    return CaseCount{cases, static_cast<double>(trials), cases};
  };
  int false_alarms = 0, found = 0;
  for (int round = 0; round < 100; ++round) {
    for (const double rate : {0.001, 0.01, 0.2, 0.9})
      false_alarms += trend_of(sample(300, rate), sample(600, rate)) != Trend::neutral ? 1 : 0;
    found += trend_of(sample(300, 0.1), sample(600, 0.3)) == Trend::worse ? 1 : 0;
  }
  CHECK(false_alarms <= 4);
  CHECK(found >= 98);
}

TEST_CASE("the colour follows the worst cost, and goals excuse only the harm to requests") {
  CHECK(light_of(outcome_with({})) == Light::green);
  CHECK(light_of(outcome_with({by_fault(Cost::failed, 4)})) == Light::amber);
  CHECK(light_of(outcome_with({by_fault(Cost::failed, 400)})) == Light::red);
  CHECK(light_of(outcome_with({by_fault(Cost::failed, 4), by_fault(Cost::leadership, 8e9)})) == Light::red);
  for (const Cost cost : kCosts) {
    const bool is_of_requests = counts_requests(cost) || cost == Cost::degraded;
    CHECK((light_of(outcome_with({by_fault(cost, 1)}), 0.5) == Light::green) == is_of_requests);
    CHECK(light_of(outcome_with({by_fault(cost, 1)})) != Light::green);
  }
}

}  // namespace
}  // namespace orrery
