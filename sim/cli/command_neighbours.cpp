#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <system_error>

#include <fmt/format.h>

#include "cli/commands.h"
#include "core/installation.h"

namespace orrery::cli {

namespace {

// Replaces this process by another of Orrery's programs. Returns only on failure.
ExitCode hand_on(const std::string& program, const char* command, const std::vector<std::string>& arguments) {
  if (std::error_code failed; !std::filesystem::exists(program, failed)) {
    complain(fmt::format("{} is missing; `./orrery {}` builds and runs it", program, command), command);
    return ExitCode::bad_input;
  }
  std::vector<char*> argv{const_cast<char*>(program.c_str())};
  for (const std::string& argument : arguments) argv.push_back(const_cast<char*>(argument.c_str()));
  argv.push_back(nullptr);
  ::execv(program.c_str(), argv.data());
  complain(fmt::format("cannot start {}: {}", program, std::strerror(errno)), command);
  return ExitCode::bad_input;
}

}  // namespace

ExitCode bench(const std::vector<std::string>& arguments) {
  return hand_on(build_directory() / "tests/bench/orrery_bench", "bench", arguments);
}

ExitCode gui(const std::vector<std::string>& arguments) { return hand_on(window_program(), "gui", arguments); }

}  // namespace orrery::cli
