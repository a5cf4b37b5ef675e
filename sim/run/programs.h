// The users' programs in a run: which groups need one, their hosts, and the report of a failure.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "parts/kit/program_host.h"
#include "run/result.h"
#include "scenario/scenario.h"

namespace orrery {

// The groups of `kind: program`.
std::vector<std::string> program_groups(const Scenario& scenario);

// These give the text to show, with its final newline, or an empty one.
// A program group of the scenario has no binding.
std::string unbound_group_error(const Scenario& scenario);
// The same for several scenarios; or a binding names a group that is a program group in none of them.
std::string binding_error(std::span<const Scenario> scenarios);
std::string unused_binding_error(std::span<const std::string> groups);

// Where and why the program failed, in several lines; empty if it did not.
std::string program_failure_text(const RunResult& result);
// A line "note: ..." for each warning of a program.
std::string program_warnings_text(const RunResult& result);

class ProgramHosts {
 public:
  ProgramHosts() = default;
  // All program groups must be bound. No process starts before its first node does.
  explicit ProgramHosts(const Scenario& scenario);

  ProgramHost* of(std::string_view group) const;  // nullptr for a built-in group
  void attach(ProgramWorld& world) const;
  bool has_failed() const;
  // Completes the result of the run. Unless a program has failed already, the programs are replayed if the run did not
  // hold, or if `always_replays`.
  void report(RunResult& result, bool always_replays) const;

 private:
  std::vector<std::pair<std::string, std::unique_ptr<ProgramHost>>> hosts_;
};

}  // namespace orrery
