#include "scenario/reference/starters.h"

#include <fstream>
#include <string>

#include <catch2/catch.hpp>

#include "run/launch.h"
#include "run/run.h"
#include "scenario/loader.h"
#include "support/locations.h"

namespace orrery::reference {
namespace {

TEST_CASE("the manual lists the starter of each of the eight patterns, then the shop") {
  std::ifstream readme(ORRERY_SOURCE_DIR "/docs/README.md");
  std::vector<std::string> listed;
  bool is_in_section = false;
  for (std::string line; std::getline(readme, line);) {
    if (line.starts_with("## ")) is_in_section = line == "## Starters";
    if (is_in_section && line.starts_with("| `")) listed.push_back(line.substr(3, line.find('`', 3) - 3));
  }
  const std::vector<std::string_view> expected = starters();
  CHECK(listed == std::vector<std::string>(expected.begin(), expected.end()));
  REQUIRE(listed.size() == 9);
  CHECK(listed.back() == "composed/shop");
}

TEST_CASE("a starter has slow motion, at most two clients and under 3,000 records in each variant") {
  std::vector<std::string_view> names = starters();
  names.pop_back();
  for (const std::string_view name : names) {
    INFO(name);
    CHECK(name.find("/first-") != std::string_view::npos);
    const auto base = load_scenario(std::string(name));
    REQUIRE(base.has_value());
    std::vector<std::string> variants;
    variants.reserve(base->variants.size());
    for (const auto& variant : base->variants) variants.push_back(variant.id);
    if (variants.empty()) variants.emplace_back();
    for (const std::string& variant : variants) {
      INFO(variant);
      LoadOptions options;
      options.variant = variant;
      const auto scenario = load_scenario(std::string(name), options);
      REQUIRE(scenario.has_value());
      // Without a list of events, playback slows down at faults.
      CHECK((!scenario->show.slow_motion.empty() || !scenario->faults.empty()));
      int clients = 0;
      for (const Group& group : scenario->groups)
        if (group.kind->name == "client" || group.kind->name == "publisher") clients += group.count;
      CHECK(clients <= 2);
      const auto result = launch([&] { return run_scenario(*scenario, RunRequest()); });
      REQUIRE(result.has_value());
      CHECK(result->records < 3000);
    }
  }
}

}  // namespace
}  // namespace orrery::reference
