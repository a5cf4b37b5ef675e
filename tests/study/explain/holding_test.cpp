#include "study/explain/holding.h"

#include <catch2/catch.hpp>

namespace orrery::explain {
namespace {

using enum Meeting::Kind;

Meeting meeting(Meeting::Kind kind, double before, double after, Cost cost = Cost::failed) {
  const auto costing = [&](double amount) {
    Effect effect;
    effect.outcome.requests = 100'000;
    effect.outcome[cost] = amount;
    return effect;
  };
  Meeting one{kind, "there", costing(before), costing(before), costing(after), before, before, after};
  one.seed = kind == chance ? 2 : 1;
  one.decision = decision_between(one.before, one.after);
  return one;
}

Holding holding_of(const std::vector<Meeting>& meetings, Cost cost = Cost::failed) {
  return standing_of(meetings, cost).holding;
}

TEST_CASE("a cure leaves next to nothing in every relative") {
  CHECK(holding_of({meeting(scripted, 1000, 0), meeting(longer, 4000, 30), meeting(chance, 900, 5)}) == Holding::cures);
  CHECK(holding_of({meeting(scripted, 1000, 0), meeting(longer, 4000, 400)}) == Holding::reduces);
  CHECK(holding_of({meeting(scripted, 1000, 50), meeting(longer, 4000, 0)}) == Holding::reduces);
}

TEST_CASE("a few failures cannot show a cure") {
  const std::vector all{meeting(scripted, 4, 0), meeting(longer, 5, 0), meeting(chance, 3, 0)};
  CHECK(holding_of(all) == Holding::reduces);
  CHECK_THAT(holding_text(all, Cost::failed), Catch::Contains("shows no cure"));
}

TEST_CASE("a remedy whose gain is lost in a relative says in which") {
  CHECK(holding_of({meeting(scripted, 1000, 0), meeting(longer, 4000, 3000)}) == Holding::outlasts);
  CHECK(holding_of({meeting(scripted, 1000, 0), meeting(chance, 1000, 900)}) == Holding::narrows);
  // It is the load that defeats this one, and not the fault's length.
  CHECK(holding_of({meeting(scripted, 1000, 0), meeting(longer, 4000, 0), meeting(heavier, 6000, 6000)}) ==
        Holding::reduces);
  // Half of a small gain is still that gain.
  CHECK(holding_of({meeting(scripted, 1000, 700), meeting(longer, 4000, 3000)}) == Holding::reduces);
}

TEST_CASE("a longer fault that gets worse outweighs everything else") {
  const std::vector all{meeting(scripted, 20, 0), meeting(chance, 20, 20), meeting(longer, 556, 4980)};
  CHECK(standing_of(all, Cost::failed).witness == 2);
  CHECK(holding_text(all, Cost::failed) ==
        "It makes a longer fault worse: there, 4,980 requests failed (without it: 556).");
}

TEST_CASE("any damage at another moment refutes a cure of a race") {
  const Cost cost = Cost::damaged;
  CHECK(holding_of({meeting(scripted, 400, 0, cost), meeting(aimed, 400, 1, cost)}, cost) == Holding::narrows);
  CHECK(holding_of({meeting(scripted, 400, 0, cost), meeting(aimed, 400, 0, cost)}, cost) == Holding::cures);
  CHECK(holding_of({meeting(scripted, 400, 0, cost), meeting(stronger, 900, 9, cost)}, cost) == Holding::outlasts);
  CHECK(holding_of({meeting(scripted, 400, 1, cost)}, cost) == Holding::reduces);
}

TEST_CASE("a relative with hardly any harm, or of another sort, decides nothing") {
  const std::vector all{meeting(scripted, 1000, 0), meeting(chance, 3, 3), meeting(slowdown, 0, 900)};
  CHECK(holding_text(all, Cost::failed) == "It cures the harm in this run, but no related fault had that harm.");
}

TEST_CASE("the harder relatives weigh as much as all others in the ranking") {
  const auto steps = [](double scripted_left, double longer_left) {
    const std::vector all{meeting(scripted, 1000, scripted_left), meeting(chance, 1000, scripted_left),
                          meeting(longer, 1000, longer_left)};
    return family_steps(steps_of(all[0].first, all[0].before, all[0].after), all, Cost::failed);
  };
  CHECK(equally_best({steps(0, 600), steps(100, 200)}) == std::vector<std::size_t>{1});
  CHECK(equally_best({steps(0, 400), steps(400, 0)}) == std::vector<std::size_t>{0, 1});
}

}  // namespace
}  // namespace orrery::explain
