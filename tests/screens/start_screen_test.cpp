#include "screens/start_screen.h"

#include <set>

#include <catch2/catch.hpp>

#include "scenario/reference/shelves.h"

namespace orrery::screens {
namespace {

TEST_CASE("the start screen leads with the eight patterns, and has three further cards") {
  const StartShelf front = start_shelves(true).front();
  REQUIRE(front.sections.size() == 2);
  CHECK(std::ranges::count(front.sections[0].cards, StartCard::Type::pattern, &StartCard::type) == 8);
  CHECK(front.sections[1].cards.size() == 3);
}

TEST_CASE("the cards of the start screen lead to every shipped scenario") {
  const std::vector<StartShelf> shelves = start_shelves(GENERATE(false, true));
  std::set<std::string> scenarios, expected;
  for (std::vector<std::string> open{kFrontShelf}; !open.empty();) {
    const auto shelf = std::ranges::find(shelves, open.back(), &StartShelf::name);
    REQUIRE(shelf != shelves.end());
    open.pop_back();
    for (const StartSection& section : shelf->sections)
      for (const StartCard& card : section.cards) {
        if (card.type == StartCard::Type::shelf && card.name != kWorkShelf) open.push_back(card.name);
        if (card.type == StartCard::Type::scenario) scenarios.insert(card.name);
      }
  }
  for (const reference::Entry* entry : reference::scenarios_in_teaching_order()) expected.insert(entry->name);
  CHECK(scenarios == expected);
}

TEST_CASE("a search counts only the scenarios that it shows") {
  const StartSection found = search_shelf("retry", {"ambassador/retry-storm", "sharding/way-off"}).sections.front();
  CHECK(found.heading == "1 scenario found for “retry”");
  CHECK(found.cards.size() == 1);
}

TEST_CASE("a search without results offers terms") {
  const StartShelf found = search_shelf("xyzzy");
  CHECK(found.sections.front().cards.empty());
  CHECK(found.sections.back().cards.at(0).type == StartCard::Type::term);
}

}  // namespace
}  // namespace orrery::screens
