// Where a run meets the end of what the engine, or the machine, can do.
#include <sys/resource.h>

#include <fstream>
#include <string>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "engine/platform.h"
#include "run/launch.h"
#include "run/run.h"
#include "scenario/loader.h"

using namespace orrery;

namespace {

tl::expected<Scenario, Diagnostics> limited(const std::string& run_for, const std::string& system) {
  ScenarioText source;
  source.text = "orrery: 1\ntitle: A limit\nrun_for: " + run_for + "\nsystem:\n" + system;
  source.shown_name = source.name = source.path = "test.yaml";
  return load_scenario_text(source, {});
}

}  // namespace

TEST_CASE("the longest run that can be written down is one that the engine can do") {
  const std::string idle = "  server: { kind: service }\n";
  const auto longest = limited("2222h", idle);
  REQUIRE(longest.has_value());
  const auto result = launch([&] { return run_scenario(*longest, {}); });
  REQUIRE(result.has_value());
  CHECK(result->end == Instant::at(longest->run_for));
  CHECK_FALSE(limited("2223h", idle).has_value());
  CHECK(longest->run_for + Duration::seconds(3600) > Platform::kRunMax);
}

#ifndef ORRERY_SANITIZED  // AddressSanitizer maps terabytes
TEST_CASE("a run that there is not enough memory for is refused in a sentence", "[slow]") {
  const auto crowd = limited("1s",
                              "  client: { kind: client, count: 30000, calls: { server: { timeout: 1s } } }\n"
                              "  server: { kind: service }\n");
  REQUIRE(crowd.has_value());
  const auto result = launch([&] {
    std::size_t pages = 0;
    std::ifstream("/proc/self/statm") >> pages;
    const rlim_t room = pages * 4096 + (rlim_t{30} << 20);
    const rlimit limit{room, room};
    ::setrlimit(RLIMIT_AS, &limit);
    return run_scenario(*crowd, {});
  });
  REQUIRE_FALSE(result.has_value());
  CHECK(result.error().kind == RunError::Kind::input);
  CHECK(result.error().text == "test.yaml: error: there is not enough memory for this run of 30001 nodes\n");
}
#endif
