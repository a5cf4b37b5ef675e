#include "run/composition/contracts.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "engine/faults/fault_example.h"
#include "patterns/registry.h"
#include "run/composition/examples.h"
#include "run/composition/observed_run.h"

namespace orrery::test {

namespace {

// The fault on the group `group`, with options strong enough to be noticed.
std::string fault_on_group(const FaultVerb& verb, std::string_view at) {
  std::string options = example_options(verb);
  const std::map<std::string_view, std::string_view> names{
      {"backend", "group-target"}, {"database", "group-target"}, {"cart", "group-new"}, {"10%", "50%"}};
  for (const auto& [example, name] : names)
    if (const std::size_t found = options.find(example); found != std::string::npos)
      options.replace(found, example.size(), name);
  const bool is_link = verb.target == FaultTarget::link;
  const std::string_view target = is_link ? "group <-> others" : verb.order == Name() ? "group" : "any group";
  const bool needs_crash = verb.name == Name("restart") || verb.name == Name("heal");
  const std::string before = needs_crash ? "{ at: 0s, crash: group }, " : "";
  return fmt::format("{}{{ at: {}, {}: '{}'{}{} }}", before, at, verb.name.text(), target, options,
                     verb.lasting ? ", for: 1500ms" : "");
}

bool is_reported(const RunResult& result) {
  return std::ranges::any_of(result.story, [](const StoryLine& line) { return line.is_warning; });
}

}  // namespace

void check_example(const NodeKind& kind, GoldenBlocks& golden) {
  ExampleSystem system;
  system.drive(kind, system.add(kind, "group"));
  const ObservedRun run = observe(system.text());
  INFO(system.text() << run.refusal << verdict_details(run.result));
  golden.add(std::string(kind.name), outcome_text(run));
  CHECK(run.refusal.empty());
  CHECK(verdict_of(run.result) != Verdict::failed);
  if (run.refusal.empty() && !is_program(kind) && (kind.store || kind.source || kind.consumer))
    CHECK(answers_audit(system.text(), "group"));
}

bool check_call(const NodeKind& caller, const NodeKind& server, GoldenBlocks& golden) {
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
    return false;
  }
  INFO(verdict_details(run.result));
  CHECK(verdict_of(run.result) != Verdict::failed);
  CHECK(run.seen.requests > 0);
  // The failures of a client show in its history, and a change capture expects its echoes to be turned down.
  const GroupSpec defaults{"caller", &caller, ParameterValues(*caller.parameters)};
  if (!caller.has_operations && routing_of(defaults) != Routing::own_rule)
    CHECK(run.seen.given_up * 10 <= run.seen.requests);
  CHECK(run.seen.failed * 10 <= run.seen.succeeded);
  return true;
}

void check_health(const NodeKind& server, GoldenBlocks& golden) {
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
  if (!healthy.refusal.empty()) return;  // as check_call allows
  CHECK(healthy.seen.unhealthy == 0);
  CHECK(healthy.seen.succeeded > 100);
  const ObservedRun out = observe(system.text("{ at: 0s, outage: server }"), "proxy", "server");
  golden.add(fmt::format("{}, outage", server.name), outcome_text(out));
  CHECK(out.refusal.empty());
  CHECK(out.seen.unhealthy > 0);
  CHECK(out.seen.failed > 100);
}

void check_faults_on(const NodeKind& kind) {
  ExampleSystem system;
  system.drive(kind, system.add(kind, "group"));
  const std::uint64_t undisturbed = observe(system.text()).seen.behaviour;
  for (const FaultVerb& verb : fault_verbs()) {
    INFO(verb.name.text() << " on " << kind.name << "\n" << system.text());
    bool is_noticed = false;
    // Some kinds use their disk or their timers only while they start.
    for (const std::string_view at : {"1s", "1us"}) {
      if (is_noticed) break;
      const ObservedRun run = observe(system.text(fault_on_group(verb, at)));
      const std::string objection = run.refusal + run.warnings;
      is_noticed = is_noticed || objection.find("group") != std::string::npos ||
                   (objection.empty() && (run.seen.behaviour != undisturbed || is_reported(run.result)));
    }
    CHECK(is_noticed);
  }
}

}  // namespace orrery::test
