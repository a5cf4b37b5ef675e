// The child processes in which the fuzzer and the shrinker run scenarios.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/record.h"
#include "run/launch.h"

namespace orrery {
class World;
}

namespace orrery::fuzz {

// Ends a run whose messages multiply without bound, as they can under duplication. Unlike a limit on time, it does so
// at the same point on every machine.
class RecordLimit {
 public:
  // So many Records at once, and so many more for each simulated second.
  explicit RecordLimit(double records, double per_second = 0) : records_(records), per_second_(per_second) {}

  // From the world's tap.
  void check(const Record& record, World& world) {
    if (static_cast<std::uint64_t>(record.id) % kStride == 0) check_now(record, world);
  }
  // An error if the limit has ended the run.
  tl::expected<RunResult, std::string> judge(tl::expected<RunResult, std::string> result) const;

 private:
  static constexpr std::uint64_t kStride = 4096;
  void check_now(const Record& record, World& world);

  double records_, per_second_;
  bool is_exceeded_ = false;
};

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
