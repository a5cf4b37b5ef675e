#include "run/programs.h"

#include <algorithm>
#include <sstream>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "parts/kit/program_binding.h"
#include "parts/kit/story_clock.h"
#include "run/fingerprint.h"

namespace orrery {

namespace {

InvariantFinding finding_of(const ProgramFailure& failure) {
  InvariantFinding finding{
      std::string(kProgramInvariant), "A node's program follows the protocol and is deterministic.", 1, {}};
  const bool is_doubt = failure.is_undecided();
  (is_doubt ? finding.doubts : finding.breaches)
      .push_back({failure.time, failure.node, failure.summary, failure.event});
  (is_doubt ? finding.doubt_count : finding.breach_count) = 1;
  return finding;
}

}  // namespace

std::vector<std::string> program_groups(const Scenario& scenario) {
  std::vector<std::string> names;
  for (const Group& group : scenario.groups)
    if (group.kind->make_host != nullptr) names.push_back(group.name);
  return names;
}

std::string unbound_group_error(const Scenario& scenario) {
  Reporter reporter;
  reporter.add_source(scenario.path, scenario.source);
  for (const Group& group : scenario.groups)
    if (group.kind->make_host != nullptr && bound_program(group.name) == nullptr)
      reporter.error({0, group.line, group.column}, fmt::format("group '{}' needs a program", group.name),
                     fmt::format("choose it with --node {}=FILE; a scenario cannot start one itself", group.name));
  return reporter.errors().str();
}

std::string unused_binding_error(std::span<const std::string> groups) {
  for (const BoundProgram& program : bound_programs())
    if (std::ranges::count(groups, program.group) == 0)
      return fmt::format(
          "orrery: --node: there is no group {} of kind program; {}\n", in_quotes(program.group),
          groups.empty() ? "the scenario has none" : "the scenario has " + one_of({groups.begin(), groups.end()}));
  return {};
}

std::string binding_error(std::span<const Scenario> scenarios) {
  std::vector<std::string> groups;
  for (const Scenario& scenario : scenarios)
    for (std::string& name : program_groups(scenario))
      if (std::ranges::count(groups, name) == 0) groups.push_back(std::move(name));
  std::string error = unused_binding_error(groups);
  for (const Scenario& scenario : scenarios)
    if (error.empty()) error = unbound_group_error(scenario);
  return error;
}

std::string program_failure_text(const RunResult& result) {
  if (!result.program_failure) return {};
  const ProgramFailure& failure = *result.program_failure;
  std::string text = fmt::format(
      "Program {} in {} at {} (seed {}, step {}: {})\n  {}\n", failure.is_undecided() ? "stalled" : "error",
      failure.node, kMessageClock.text(failure.time), result.seed, failure.step, failure.handling, failure.summary);
  if (!failure.details.empty()) text += '\n';
  std::istringstream lines(failure.details);
  for (std::string line; std::getline(lines, line);) text += fmt::format("  {}\n", line);
  return text;
}

std::string program_warnings_text(const RunResult& result) {
  std::string text;
  for (const ProgramUse& program : result.programs)
    for (const std::string& warning : program.warnings) text += fmt::format("note: {}: {}\n", program.group, warning);
  return text;
}

ProgramHosts::ProgramHosts(const Scenario& scenario) {
  for (const Group& group : scenario.groups)
    if (group.kind->make_host != nullptr)
      hosts_.emplace_back(group.name,
                          group.kind->make_host(*system_of(group.values).find(group.name), *bound_program(group.name)));
}

ProgramHost* ProgramHosts::of(std::string_view group) const {
  for (const auto& [name, host] : hosts_)
    if (name == group) return host.get();
  return nullptr;
}

void ProgramHosts::attach(ProgramWorld& world) const {
  for (const auto& [name, host] : hosts_) host->attach(world);
}

bool ProgramHosts::has_failed() const {
  return std::ranges::any_of(hosts_, [](const auto& entry) { return entry.second->failure().has_value(); });
}

void ProgramHosts::report(RunResult& result, bool always_replays) const {
  // What was expected of the whole run says nothing about its beginning.
  if (has_failed()) {
    result.expectations.clear();
    result.compared.clear();
  }
  const bool replays = always_replays || verdict_of(result) != Verdict::held;
  for (const auto& [name, host] : hosts_) {
    if (replays && !has_failed()) host->replay();
    result.fingerprint = fingerprint_of(result.fingerprint + host->actions_digest());
    result.programs.push_back(host->use());
    if (!result.program_failure) result.program_failure = host->failure();
  }
  if (result.program_failure) result.invariants.insert(result.invariants.begin(), finding_of(*result.program_failure));
}

}  // namespace orrery
