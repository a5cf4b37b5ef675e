#include <string>
#include <vector>

#include <catch2/catch.hpp>

#include "teaching/course/catalog.h"

namespace orrery::teaching {
namespace {

std::string described(const std::optional<ListedItem>& item) {
  return item ? std::string(type_name(item->type)) + " " + item->name + ": " + item->title : "none";
}

TEST_CASE("a shipped item is found with or without its folder, and only under its own type") {
  CHECK(shipped_file(ItemType::challenge, "payday").filename() == "payday.yaml");
  CHECK(shipped_file(ItemType::challenge, "challenges/payday") == shipped_file(ItemType::challenge, "payday"));
  CHECK(shipped_file(ItemType::lesson, "cqrs").filename() == "cqrs.yaml");
  CHECK(shipped_file(ItemType::exercise, "cqrs").filename() == kExerciseFile);
  for (const char* name : {"", "payday.solutions", "lessons/payday", "../challenges/payday", "cqrs"})
    CHECK(shipped_file(ItemType::challenge, name).empty());
  CHECK(shipped_file(ItemType::lesson, "systems/shop").empty());
}

TEST_CASE("the next item follows the shipped course, also into the next unit") {
  CHECK(described(next_in_course(ItemType::lesson, "lessons/autoscaling")) ==
        "scenario deployment/late-autoscaler: Autoscaling: new instances arrive after the harm");
  CHECK(
      described(next_in_course(ItemType::challenge, "lunch-rush")).starts_with("exercise exercises/circuit-breaker: "));
  CHECK(described(next_in_course(ItemType::exercise, "circuit-breaker")) == "lesson lessons/consistency: Consistency");
  CHECK(described(next_in_course(ItemType::challenge, "challenges/election-night")) == "none");
  CHECK(described(next_in_course(ItemType::lesson, "mine/cqrs.yaml")) == "none");
}

TEST_CASE("a lesson's challenge is the first after it in its unit, before any other lesson") {
  CHECK(described(challenge_of_lesson("autoscaling")) == "challenge challenges/election-night: Election night");
  CHECK(described(challenge_of_lesson("consistency")) == "none");
  CHECK(described(challenge_of_lesson("unknown")) == "none");
  const std::vector<ListedItem> items{{0, ItemType::lesson},    {0, ItemType::lesson}, {0, ItemType::scenario},
                                      {0, ItemType::challenge}, {0, ItemType::lesson}, {1, ItemType::challenge}};
  CHECK_FALSE(challenge_index(items, 0).has_value());
  CHECK(challenge_index(items, 1).value_or(0) == 3);
  CHECK_FALSE(challenge_index(items, 4).has_value());
}

}  // namespace
}  // namespace orrery::teaching
