// The checks of `run` and `batch`. Each has the exit code that it causes, so a JUnit report has a failure or an error
// exactly if the command fails.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "apps/cli/common/exit_code.h"
#include "run/harm_tally.h"

namespace orrery::cli {

struct GateCheck {
  std::string name;
  ExitCode code = ExitCode::held;
  std::string message = {};  // its first line must stand alone
  bool is_skipped = false;   // it was not exercised, or it did not hold but is not required to
  std::string replay = {};   // the command that reproduces a problem

  std::string headline() const { return message.substr(0, message.find('\n')); }
};

struct CheckSuite {
  std::string name;
  std::vector<GateCheck> checks = {};
};

ExitCode worst_code(const std::vector<CheckSuite>& suites);
// "held", "failed", "undecided", "error" or "crashed". Runs that pass without a check are "unchecked".
std::string_view outcome_word(ExitCode code, bool is_unchecked = false);

// Does nothing if `path` is empty. If the file cannot be written, it prints the reason and returns bad_input.
// After a deferred signal, the report begins with an error that says so.
ExitCode write_junit(std::string_view command, const std::string& path, const std::vector<CheckSuite>& suites);

}  // namespace orrery::cli
