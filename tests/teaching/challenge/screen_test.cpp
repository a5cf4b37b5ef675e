#include "teaching/challenge/screen.h"

#include <catch2/catch.hpp>

#include "scenario/document/yaml_nodes.h"

namespace orrery::challenge {
namespace {

Challenge challenge_with_stages(const std::vector<std::string>& stages) {
  Challenge made;
  for (const std::string& text : stages)
    made.stages.push_back({"id", "title", 50, {}, parse_map(text).value_or(empty_map())});
  return made;
}

TEST_CASE("the list of challenges shows the minutes and the best check") {
  Challenge task = challenge_with_stages({"id: a", "id: b"});
  CHECK(progress_line(task, 50, 2) == "50 of 100 points");
  task.minutes = 10;
  CHECK(progress_line(task, 0, 2) == "10 min");
  CHECK(progress_line(task, 100, 2) == "10 min · ✓ Passed at price 2");
}

TEST_CASE("a challenge opens on its first stage with trouble") {
  CHECK(opening_stage(challenge_with_stages({"id: a", "id: b"})) == 0);
  CHECK(opening_stage(challenge_with_stages({"set: { run_for: 5s }", "faults: [{ at: 1s, crash: web }]"})) == 1);
  CHECK(opening_stage(challenge_with_stages({"faults: []", "set: { system.users.count: 9 }"})) == 1);
}

}  // namespace
}  // namespace orrery::challenge
