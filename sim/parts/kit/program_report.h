// What a run reports about the users' programs that took part in it. It never holds a command or a program's path.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/ids.h"
#include "base/core/time.h"

namespace orrery {

// A failure is also a violation of this invariant, or a doubt about it if the failure is undecided.
inline constexpr std::string_view kProgramInvariant = "program-error";

struct ProgramFailure {
  // exception, invalid-action, endless-loop, output, exit, nondeterminism, shared-state or blocked.
  std::string kind = {};
  std::string node = {};
  Instant time = {};
  RecordId event = {};        // whose handler failed
  std::int64_t step = 0;      // of the group, from 1
  std::string handling = {};  // "timer tick", "message vote from server-2"
  std::string summary = {};   // one line
  std::string details = {};   // a traceback or advice, in several lines; may be empty

  // Only real time ran out, which proves nothing about the program.
  bool is_undecided() const { return kind == "blocked"; }
};

struct ProgramUse {
  std::string group = {};
  std::string digest = {};   // of the program's files
  std::string runtime = {};  // as the program declared it: "Python 3.11.2"
  std::int64_t steps = 0;
  std::vector<std::string> warnings = {};
};

}  // namespace orrery
