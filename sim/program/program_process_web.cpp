// A browser cannot start a process.
#include "program/program_process.h"

namespace orrery::program {

Process::Process(const BoundProgram& program, double& cpu_spent) : program_(program), cpu_spent_(cpu_spent) {
  throw Mistake{"blocked", "program nodes cannot run in a browser", "Run this scenario with the command `orrery run`."};
}

Process::~Process() = default;

std::string_view Process::exchange(std::string_view /*line*/) { return {}; }

}  // namespace orrery::program
