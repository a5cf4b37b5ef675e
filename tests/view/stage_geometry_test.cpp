#include <catch2/catch.hpp>

#include "support/traced_run.h"
#include "view/stage_sides.h"

namespace orrery::view {
namespace {

TEST_CASE("a line puts every node on a side, however short it is, and hidden nodes join their neighbours") {
  LayoutInput system;
  system.nodes = {{"user-1", "user", "", ""},   {"user-2", "user", "", ""},   {"shard-1", "shard", "", ""},
                  {"shard-2", "shard", "", ""}, {"shard-3", "shard", "", ""}, {"directory-1", "directory", "", ""}};
  system.links = {{"user", "shard"}, {"directory", "shard", LayoutLink::What::knows}};
  const std::vector<std::optional<Vec2>> places{Vec2{0, 0}, Vec2{0, 1}, Vec2{1, 0}, Vec2{2, 0}, Vec2{2, 1}, {}};
  const LineSides sides = sidesOfLine(system, places, {{1.5, 0.4}, {1.5, 0.5}}).value_or(LineSides());
  CHECK(sides.right == std::vector<std::string>{"user", "shard-1"});
  CHECK(sides.left == std::vector<std::string>{"shard-2", "shard-3", "directory"});
  CHECK_FALSE(sidesOfLine(system, places, {{3, 0}, {3, 1}}));
  CHECK_FALSE(sidesOfLine(system, places, {{1.5, 0}, {1.5, 0}}));
}

TEST_CASE("show.picture names a picture that the scenario has") {
  const auto load = [](const std::string& picture) {
    const std::string text =
        "orrery: 1\ntitle: Three\nrun_for: 1s\nsystem:\n  server: { kind: raft, count: 3 }\nshow: { picture: " +
        picture + " }\n";
    const auto scenario = load_scenario_text({text, "three.yaml", "three", "", "."});
    return scenario ? scenario->show.picture : scenario.error().str();
  };
  CHECK(load("election") == "election");
  CHECK(load("nodes") == "nodes");
  CHECK_THAT(load("sharding"),
             Catch::Contains("three.yaml:6:") && Catch::Contains("needs a node kind of the sharding"));
  CHECK_THAT(load("shardin"), Catch::Contains("error") && Catch::Contains("sharding"));
}

}  // namespace
}  // namespace orrery::view
