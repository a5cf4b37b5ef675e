// Every chain of three groups, loaded but not run: its refusal, or the invariants that each group gets.
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <catch2/catch.hpp>

#include "patterns/registry.h"
#include "run/composition/examples.h"
#include "run/composition/observed_run.h"
#include "scenario/checks/group_checks.h"
#include "support/golden_blocks.h"

namespace orrery::test {

namespace {

std::string chosen_invariants(const GroupChecks& checks) {
  std::vector<std::string> names, observers;
  names.reserve(checks.checkers.size());
  observers.reserve(checks.observers.size());
  for (const auto& checker : checks.checkers) names.push_back(checker->name());
  for (const Observer& observer : checks.observers)
    observers.push_back(observer.group->name + (observer.reads_may_be_stale ? " (stale reads)" : ""));
  std::string text;
  if (!names.empty()) {
    text = fmt::format("{}: {}", checks.group.name, fmt::join(names, ", "));
    if (!observers.empty()) text += fmt::format("; history of {}", fmt::join(observers, ", "));
    text += checks.group.has_plain_ways ? "\n" : "; indirect path\n";
  }
  for (const OmittedInvariant& omitted : checks.omitted)
    text += fmt::format("{}: {} is not {}: {}\n", checks.group.name, omitted.name,
                        omitted.is_promised ? "checked" : "promised", omitted.reason);
  return text;
}

std::string load_outcome(const std::string& text) {
  const auto scenario = load_contract(text);
  if (!scenario) return diagnostic_lines(scenario.error());
  std::string outcome = "valid\n" + diagnostic_lines(scenario->warnings);
  const SystemGraph& system = system_of(scenario->groups.front().values);
  for (const GroupSpec& group : system.groups()) outcome += chosen_invariants(checks_of(system, group));
  return outcome;
}

}  // namespace

TEST_CASE("every chain of three kinds is refused or gets its invariants", "[slow]") {
  for (const std::string head : {"client", "consumer"}) {
    GoldenBlocks golden;
    for (const NodeKind& middle : node_kinds()) {
      if (!middle.server || !middle.caller) continue;
      for (const NodeKind& server : node_kinds()) {
        if (!server.server) continue;
        ExampleSystem system;
        const Endpoint last = system.add(server, "server");
        system.add(*find_node_kind(head), "head", system.add(middle, "middle", last));
        golden.add(fmt::format("{} -> {} -> {}", head, middle.name, server.name), load_outcome(system.text()));
      }
    }
    golden.check(golden_path(head + "_chains"));
  }
}

}  // namespace orrery::test
