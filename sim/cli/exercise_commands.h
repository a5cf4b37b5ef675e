// `orrery exercise` and `orrery grade`.
#pragma once

#include <string>
#include <vector>

#include "cli/exit_code.h"

namespace orrery::cli {

struct ExerciseOptions {
  std::string exercise;
  std::string folder;  // to hand it out to, or for the grades
  std::vector<std::string> submissions;
  std::string private_seeds;  // a checked range; empty: none
  unsigned jobs = 0;          // 0: one per processor
  bool no_sandbox = false;
};

// Lists the exercises, prints the task of one, or hands it out.
ExitCode exercise_command(const ExerciseOptions& options);
ExitCode grade_command(const ExerciseOptions& options);

}  // namespace orrery::cli
