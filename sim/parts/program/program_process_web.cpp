// A browser cannot start a process. A step is a call of orrery_web.py, in the Pyodide of the same Worker.
#include <algorithm>
#include <cstdlib>
#include <memory>

#include <fmt/format.h>

#include "parts/program/program_process.h"

extern "C" {
int orrery_program_start(const char* path);
void orrery_program_stop(int id);
// Returns the answer, a line feed, and what the step has printed. The caller frees it.
char* orrery_program_exchange(int id, const char* line);
}

namespace orrery::program {

Process::Process(const BoundProgram& program, double& cpu_spent)
    : program_(program), cpu_spent_(cpu_spent), id_(orrery_program_start(program.path.c_str())) {}

Process::~Process() { orrery_program_stop(id_); }

std::string_view Process::exchange(std::string_view line) {
  sampled_ = std::chrono::steady_clock::now();
  const std::unique_ptr<char, void (*)(void*)> owner(orrery_program_exchange(id_, std::string(line).c_str()),
                                                     std::free);
  const std::string_view text = owner.get();
  answer_ = text.substr(0, text.find('\n'));
  printed_ = text.substr(answer_.size() + 1);
  check_step_bytes(printed_.size(), answer_.size());
  if (answer_.empty())
    throw Mistake{"exit", "the program exited", "A program must keep answering until Orrery ends it."};

  // A browser has no CPU clock. Real time includes the computer's sleep, and proves nothing about the program.
  constexpr double kRealSecondsMax = 120;
  const std::chrono::duration<double> taken = std::chrono::steady_clock::now() - sampled_;
  cpu_spent_ += std::min(taken.count(), kStepCpuSeconds);
  if (cpu_spent_ > kRealSecondsMax)
    throw Mistake{"blocked", fmt::format("the program has taken more than {} s in this run", kRealSecondsMax),
                  "Do its handlers take longer and longer, for example by copying all data in each step?"};
  return answer_;
}

}  // namespace orrery::program
