// Small scenarios of what has gone wrong before, in <pattern>/cases/: all that they expect holds.
#include <filesystem>
#include <set>

#include <catch2/catch.hpp>

#include "run/launch.h"
#include "run/run.h"
#include "scenario/loader.h"

namespace orrery::test {

namespace {

void check_cases(const char* pattern) {
  namespace fs = std::filesystem;
  const std::set<fs::path> files(
      fs::directory_iterator(fs::path(ORRERY_SOURCE_DIR) / "tests/patterns" / pattern / "cases"),
      fs::directory_iterator());
  REQUIRE_FALSE(files.empty());
  for (const fs::path& file : files) {
    const auto scenario = load_scenario(file.string());
    INFO((scenario ? scenario->title : scenario.error().str()));
    REQUIRE(scenario);
    const std::uint64_t seeds = scenario->nemesis ? 30 : 4;
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
      INFO("orrery run " << file << " --seed " << seed);
      const auto result = launch([&] { return run_scenario(*scenario, {.seed = seed, .until = {}, .sinks = {}}); });
      CHECK((result && verdict_of(*result) == Verdict::held));
    }
  }
}

}  // namespace

TEST_CASE("the hard cases of publish and subscribe hold") { check_cases("publish_subscribe"); }
TEST_CASE("the hard cases of sharding hold") { check_cases("sharding"); }

}  // namespace orrery::test
