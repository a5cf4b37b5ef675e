#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "commands/parser/commands.h"
#include "commands/parser/tools.h"
#include "core/check.h"
#include "input/installation.h"

namespace orrery::cli {

namespace {

const Tools* linked_tools = nullptr;
std::vector<std::string> own_arguments;

// Replaces this process by another of Orrery's programs. Returns only on failure.
ExitCode hand_on(const std::string& program, const char* command, const std::vector<std::string>& arguments) {
  if (std::error_code failed; !std::filesystem::exists(program, failed)) {
    complain(is_installed() ? fmt::format("{} is missing; install Orrery again", program)
                            : fmt::format("{} is missing; `./orrery {}` builds and runs it", program, command),
             command);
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

void set_up_tools(const Tools* linked, std::vector<std::string> arguments) {
  linked_tools = linked;
  own_arguments = std::move(arguments);
}

const Tools& tools() {
  if (linked_tools != nullptr) return *linked_tools;
  ORRERY_CHECK(!own_arguments.empty(), "set_up_tools() to be called first");
  const std::string command = own_arguments.front();
  std::filesystem::path program = tools_program();
  if (std::error_code error; !std::filesystem::exists(program, error) && !build_script().empty()) {
    program = build_script();
    own_arguments.insert(own_arguments.begin(), "--build-tools");
  }
  std::exit(static_cast<int>(hand_on(program, command.c_str(), own_arguments)));
}

ExitCode bench(const std::vector<std::string>& arguments) {
  return hand_on(build_directory() / "tests/bench/orrery_bench", "bench", arguments);
}

ExitCode gui(const std::vector<std::string>& arguments) { return hand_on(window_program(), "gui", arguments); }

}  // namespace orrery::cli
