// The options of `orrery exercise` and `orrery grade`.
#pragma once

#include <string>
#include <vector>

namespace orrery::cli {

struct ExerciseOptions {
  std::string exercise;
  std::string folder;  // to hand it out to, or for the grades
  std::vector<std::string> submissions;
  std::vector<std::string> stages;  // their ids; empty: all
  std::string gradescope, portable_archive, worksheet;
  std::string private_seeds;  // a checked range; empty: none
  unsigned jobs = 0;          // 0: one per processor
  bool freeze = false;
  bool regrade = false;
  bool no_sandbox = false;
  bool no_shrink = false;
  bool json = false;
};

}  // namespace orrery::cli
