// The child processes in which the fuzzer and the shrinker run scenarios.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "run/launch.h"

namespace orrery::fuzz {

// Lines that a child leaves for its parent. They survive the child's crash.
class Journal {
 public:
  Journal();
  Journal(const Journal&) = delete;
  Journal& operator=(const Journal&) = delete;
  ~Journal();

  void write(std::string_view line) const;
  std::vector<std::string> lines() const;

  // From now on it gets this process's standard error.
  void capture_errors() const;

 private:
  int descriptor_;
};

// The body with a batch's CPU limit, no core file and the default action for Ctrl-C. Its error output goes to `errors`,
// or nowhere.
RunBody quietly(RunBody body, const Journal* errors = nullptr);

}  // namespace orrery::fuzz
