#include "study/explain/effect.h"

#include <catch2/catch.hpp>

namespace orrery::explain {
namespace {

// 10,000 requests. The one finding counts the failures of one client.
Effect failing(double failed, double of_client) {
  Effect effect{.findings = {{Cost::failed, of_client, true}}};
  effect.outcome.requests = 10'000;
  effect.outcome[Cost::failed] = failed;
  effect.outcome.parts = {{Cost::failed, "user", "", of_client}, {Cost::failed, "others", "", failed - of_client}};
  return effect;
}

Effect failing(double failed) { return failing(failed, failed); }

Effect costing(Effect effect, Cost cost, double amount) {
  effect.outcome[cost] = amount;
  return effect;
}

Trend trend_between(const Effect& before, const Effect& after) {
  const Decision decision = decision_between(before, after);
  return decision ? decision->trend : Trend::neutral;
}

TEST_CASE("a change within the sampling error is none") {
  CHECK(trend_between(failing(1000), failing(790)) == Trend::better);
  CHECK(trend_between(failing(1000), failing(900)) == Trend::neutral);
  CHECK(trend_between(failing(1000), failing(1050)) == Trend::neutral);
  CHECK(trend_between(failing(1000), failing(1200)) == Trend::worse);
}

TEST_CASE("failures that move to another client are not removed") {
  CHECK(share_left(failing(1000, 100), failing(1000, 0), 0) == 1);
  CHECK(trend_between(failing(1000, 100), failing(1000, 0)) == Trend::neutral);
  CHECK(trend_between(failing(1000, 100), failing(900, 0)) == Trend::better);
}

TEST_CASE("new damage outweighs any gain in requests") {
  CHECK(decision_between(failing(1000), costing(failing(0), Cost::damaged, 1)) ==
        CostChange{Cost::damaged, Trend::worse});
}

TEST_CASE("a postponed failure still counts") {
  Effect waiting = costing(failing(100), Cost::late, 900);
  CHECK(trend_between(failing(1000), waiting) == Trend::better);
  waiting.stuck = 1000;
  waiting.has_growing_queue = true;
  CHECK(credited(failing(1000), waiting)[Cost::failed] == 1000);

  // A client that waits longer for a dead server sends fewer requests, and gets no more answers.
  Effect patient = failing(250);
  patient.outcome.requests = 9250;
  patient.stuck = 250;
  CHECK(trend_between(failing(1000), patient) == Trend::neutral);
}

TEST_CASE("a few waits are not worth many substitutes") {
  const Effect waiting = costing(failing(0), Cost::late, 500);
  CHECK(degrades_more_than_it_saves(waiting, costing(failing(0), Cost::degraded, 0.4)));
  CHECK_FALSE(degrades_more_than_it_saves(waiting, costing(failing(0), Cost::degraded, 0.01)));
}

TEST_CASE("nearly equal outcomes rank alike, but a little damage is worse than none") {
  const Effect original = costing(failing(1000), Cost::damaged, 500);
  const auto equally_best = [](const Effect& before, const std::vector<Effect>& effects) {
    std::vector<Steps> steps;
    steps.reserve(effects.size());
    for (const Effect& effect : effects) steps.push_back(steps_of(before, before, effect));
    return explain::equally_best(steps);
  };
  using Positions = std::vector<std::size_t>;
  CHECK(equally_best(original, {failing(200), failing(20), failing(0)}) == Positions{1, 2});
  CHECK(equally_best(original, {costing(failing(0), Cost::late, 900), failing(20)}) == Positions{1});
  CHECK(equally_best(original, {costing(failing(0), Cost::damaged, 1), failing(1000)}) == Positions{1});
}

}  // namespace
}  // namespace orrery::explain
