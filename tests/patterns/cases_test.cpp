// Small scenarios of what has gone wrong before, in <pattern>/cases/: all that they expect holds.
#include <filesystem>
#include <numeric>

#include <catch2/catch.hpp>

#include "run/launch.h"
#include "run/run.h"
#include "scenario/loader.h"
#include "support/locations.h"
#include "support/suite.h"
#include "support/test_part.h"

namespace orrery::test {

namespace {

void check_case(const std::filesystem::path& file, const std::string& variant) {
  const auto scenario = load_scenario(file.string(), {.variant = variant, .overrides = {}});
  INFO((scenario ? scenario->title : scenario.error().str()));
  REQUIRE(scenario);
  if (variant.empty() && !scenario->variants.empty()) {
    for (const Variant& one : scenario->variants) check_case(file, one.id);
    return;
  }
  std::vector<std::uint64_t> seeds(scenario->nemesis ? 30 : 4);
  std::iota(seeds.begin(), seeds.end(), 1);
  for (const std::uint64_t seed : sweep_of(seeds, 30)) {
    INFO("orrery run " << file << " --seed " << seed << " " << variant);
    const auto result = launch([&] { return run_scenario(*scenario, {.seed = seed, .until = {}, .sinks = {}}); });
    CHECK((result && verdict_of(*result) == Verdict::held));
  }
}

void check_cases(const std::filesystem::path& folder) {
  const auto files = sample(files_in(folder), 3);
  REQUIRE_FALSE(files.empty());
  for (const std::filesystem::path& file : files) check_case(file, {});
}

}  // namespace

TEST_CASE("the regression scenarios in a pattern's cases folder hold", "[.cases]") {
  check_cases(std::filesystem::path(ORRERY_SOURCE_DIR "/tests/patterns") / test_part() / "cases");
}

}  // namespace orrery::test
