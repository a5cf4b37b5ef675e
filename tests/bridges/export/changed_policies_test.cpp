#include "bridges/export/changed_policies.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <catch2/catch.hpp>

namespace orrery {

namespace {

// "call format -omitted; "
std::string offered_exports(const std::vector<std::pair<std::string, std::string>>& overrides) {
  const std::string text = R"({ orrery: 1, title: Shop, run_for: 1s, system: {
      user: { kind: client, calls: { api: { timeout: 1s } } },
      api: { kind: service, calls: { db: { timeout: 200ms } } }, db: { kind: service, count: 2 } } })";
  const ScenarioText source{text, "shop.yaml", "shop", {}};
  REQUIRE(load_scenario_text(source, {{}, overrides}));
  std::string offered;
  for (const PolicyExport& file : changed_policy_exports(source, {}, overrides))
    offered += fmt::format("{} {}{}{}; ", file.call, file.format, file.omitted.empty() ? "" : " -",
                           fmt::join(file.omitted, " -"));
  return offered;
}

}  // namespace

TEST_CASE("a format is offered only if it expresses a changed policy") {
  CHECK(offered_exports({{"system.api.workers", "9"}}).empty());
  CHECK(offered_exports({{"system.api.calls.db.fallback", "{}"}}).empty());
  CHECK(offered_exports({{"system.api.calls.db.breaker", "{}"}}) == "api.db resilience4j; ");
  CHECK(offered_exports({{"system.api.calls.db", "{timeout: 9ms, breaker: {}}"}}) ==
        "api.db resilience4j; api.db envoy -breaker; api.db nginx -breaker; ");
}

TEST_CASE("the call of a new proxy is compared with the call that it takes over") {
  CHECK(offered_exports({{"system.proxy", "{kind: ambassador, calls: {db: {timeout: 50ms}}}"},
                         {"system.api.calls", "{proxy: {timeout: 200ms}}"}}) ==
        "proxy.db resilience4j; proxy.db envoy; proxy.db nginx; ");
}

}  // namespace orrery
