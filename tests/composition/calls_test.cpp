// Every serving kind behind every calling kind of the registry: it works, or validation refuses it.
#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "composition/examples.h"
#include "composition/observed_run.h"
#include "patterns/registry.h"
#include "support/golden_blocks.h"

namespace orrery::test {

TEST_CASE("every kind has a valid example that holds its invariants") {
  GoldenBlocks golden;
  for (const NodeKind& kind : node_kinds()) {
    ExampleSystem system;
    system.drive(kind, system.add(kind, "group"));
    const ObservedRun run = observe(system.text());
    INFO(system.text() << run.refusal << verdict_details(run.result));
    golden.add(std::string(kind.name), outcome_text(run));
    CHECK(run.refusal.empty());
    CHECK(verdict_of(run.result) != Verdict::failed);
  }
  golden.check(golden_path("examples"));
}

TEST_CASE("every calling kind calls every serving kind, or the pair is refused") {
  GoldenBlocks golden;
  for (const NodeKind& caller : node_kinds()) {
    if (!caller.caller) continue;
    int working = 0;
    for (const NodeKind& server : node_kinds()) {
      if (!server.server) continue;
      ExampleSystem system;
      const Endpoint target = system.add(server, "server");
      system.drive(caller, system.add(caller, "caller", target));
      INFO(caller.name << " calls " << server.name << "\n" << system.text());
      const ObservedRun run = observe(system.text(), "caller", "server");
      golden.add(fmt::format("{} calls {}", caller.name, server.name), outcome_text(run));
      if (!run.refusal.empty()) {
        INFO(run.refusal);
        // The reason is about this pair, and not a mistake in the example.
        CHECK((run.refusal.find("'server") != std::string::npos || run.refusal.find("'caller") != std::string::npos));
        continue;
      }
      ++working;
      INFO(verdict_details(run.result));
      CHECK(verdict_of(run.result) != Verdict::failed);
      CHECK(run.seen.requests > 0);
      // The failures of a client show in its history, and a change capture expects its echoes to be turned down.
      const GroupSpec defaults{"caller", &caller, ParameterValues(*caller.parameters)};
      if (!caller.has_operations && routing_of(defaults) != Routing::own_rule)
        CHECK(run.seen.given_up * 10 <= run.seen.requests);
      CHECK(run.seen.failed * 10 <= run.seen.succeeded);
    }
    INFO(caller.name);
    CHECK(working > 0);
  }
  golden.check(golden_path("calls"));
}

TEST_CASE("every serving kind passes health checks, and fails them and its requests during an outage") {
  GoldenBlocks golden;
  for (const NodeKind& server : node_kinds()) {
    if (!server.server) continue;
    ExampleSystem system;
    Endpoint target = system.add(server, "server");
    system.add_line(fmt::format(
        "proxy: {{ kind: ambassador, health_check: {{ interval: 200ms, timeout: 100ms }}, calls: {{ server: {{ "
        "timeout: 200ms, retry: {{ max_attempts: 5, backoff: 50ms..100ms }}{} }} }} }}",
        target.has_leader ? ", balance: leader" : ""));
    target.name = "proxy";
    target.has_leader = false;
    system.add(*find_node_kind("client"), "user", target);
    INFO(system.text());
    const ObservedRun healthy = observe(system.text(), "proxy", "server");
    golden.add(fmt::format("{}, healthy", server.name), outcome_text(healthy));
    if (!healthy.refusal.empty()) continue;  // as the test above allows
    CHECK(healthy.seen.unhealthy == 0);
    CHECK(healthy.seen.succeeded > 100);
    const ObservedRun out = observe(system.text("{ at: 0s, outage: server }"), "proxy", "server");
    golden.add(fmt::format("{}, outage", server.name), outcome_text(out));
    CHECK(out.refusal.empty());
    CHECK(out.seen.unhealthy > 0);
    CHECK(out.seen.failed > 100);
  }
  golden.check(golden_path("health_checks"));
}

}  // namespace orrery::test
