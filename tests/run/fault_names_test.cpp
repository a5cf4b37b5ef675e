#include "run/fault_names.h"

#include <catch2/catch.hpp>

#include "scenario/loader.h"

using namespace orrery;

namespace {

Scenario scenario_with_faults(const std::string& faults) {
  ScenarioText source;
  source.shown_name = source.name = "test.yaml";
  source.text =
      "orrery: 1\ntitle: A test\nrun_for: 60s\nsystem:\n  user: { kind: client, calls: { shop: { timeout: 1s } } }\n"
      "  shop: { kind: service, count: 2 }\nfaults:\n" +
      faults;
  const auto scenario = load_scenario_text(source, {});
  INFO((scenario ? std::string() : scenario.error().str()));
  REQUIRE(scenario);
  return *scenario;
}

}  // namespace

TEST_CASE("a claim names a fault by what it does") {
  const Scenario scenario = scenario_with_faults("  - { id: shop, during: 10s..30s, slow: shop, factor: 2 }\n");
  const FaultNames names({&scenario, 1});
  CHECK(names.claim("goodput of shop from shop to shop.end, a against b") ==
        "goodput of shop during the slowdown, a against b");
  CHECK(names.claim("goodput of shop from shop to shop.end + 2 s") ==
        "goodput of shop from the slowdown to the end of the slowdown + 2 s");
  CHECK(names.claim("trips of shop within 1 s after shop.end") ==
        "trips of shop within 1 s after the end of the slowdown");
  CHECK(names.claim("goodput of shop from 1 s to 2 s") == "goodput of shop from 1 s to 2 s");
}

TEST_CASE("faults of one verb are told apart by their times, or else by their targets") {
  const Scenario scenario = scenario_with_faults(
      "  - { id: a, at: 5s, crash: shop-1, for: 1s }\n"
      "  - { id: b, at: 9s, crash: shop-1 }\n"
      "  - { id: c, at: 9s, crash: shop-2 }\n"
      "  - { id: d, at: 9s, pause: user }\n");
  const FaultNames names({&scenario, 1});
  CHECK(names.claim("x from a to c") == "x from the crash at 5 s to the crash of shop-2");
  CHECK(names.phase("b and c and d") == "crash and pause");
  CHECK(names.phase("after a") == "after crash");
  CHECK(names.phase("before") == "before");
  CHECK(names.phase("the whole run") == "the whole run");
}

TEST_CASE("an id that variants give to different faults stands for either") {
  const std::vector<Scenario> variants{scenario_with_faults("  - { id: down, at: 5s, crash: shop }\n"),
                                       scenario_with_faults("  - { id: down, at: 5s, kill: shop }\n")};
  CHECK(FaultNames(variants).phase("down") == "crash or kill");
}
