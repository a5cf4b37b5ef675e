// One process of a user's program, and the exchange of lines with it (docs/model/own-nodes.md).
#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>

#include "parts/kit/program_binding.h"

namespace orrery::program {

inline constexpr double kStepCpuSeconds = 2;
inline constexpr std::size_t kMaxStepBytes = std::size_t{1} << 20;  // of an answer, and of what a step prints

// A mistake of the program, thrown to where its step began. The members are those of ProgramFailure.
struct Mistake {
  std::string kind;
  std::string summary;
  std::string details = {};
};

inline void check_step_bytes(std::size_t printed, std::size_t answered) {
  if (printed > kMaxStepBytes)
    throw Mistake{"output", "the program printed more than 1 MiB in one step", "Is there an endless loop?"};
  if (answered > kMaxStepBytes)
    throw Mistake{"output", "the actions of one step are longer than 1 MiB",
                  "Send or store less at a time, and check for a loop that does not end."};
}

class Process {
 public:
  // The CPU time of the process is added to `cpu_spent` from time to time. Throws Mistake.
  Process(const BoundProgram& program, double& cpu_spent);
  ~Process();
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  // `line` ends with a line feed. The answer, without one, is valid until the next call. Throws Mistake.
  std::string_view exchange(std::string_view line);
  // What the process has written to standard error during the latest exchange, also if that failed.
  std::string_view printed() const { return printed_; }

 private:
  // The time that one step has taken so far.
  struct Wait {
    double cpu_at_first_check = -1;
    int checks = 0, idle_checks = 0;
  };

  void check_limits(Wait& wait);
  void check_exit();
  bool sample_cpu();  // true if the process has been busy since the previous sample

  const BoundProgram& program_;
  double& cpu_spent_;
  pid_t id_ = -1;
  // Both ends of its input stay open here, so that writing to a process that has ended raises no SIGPIPE.
  int input_[2] = {-1, -1};
  int output_ = -1, errors_ = -1;
  std::string answer_, printed_;
  std::string printed_before_;  // in the previous step, which gets what a program prints right after its answer
  double cpu_seconds_ = 0;
  std::chrono::steady_clock::time_point sampled_ = std::chrono::steady_clock::now();
};

}  // namespace orrery::program
