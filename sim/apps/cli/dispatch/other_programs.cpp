#include "apps/cli/dispatch/other_programs.h"

#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "apps/cli/dispatch/named_output.h"
#include "base/input/installation.h"

namespace orrery::cli {

namespace {

Program own_program = Program::orrery;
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

void remember_command_line(Program program, Words arguments) {
  own_program = program;
  own_arguments = std::move(arguments);
}

void continue_in_tools() {
  if (own_program == Program::tools) return;
  const std::string command = own_arguments.at(0);
  std::filesystem::path program = tools_program();
  if (std::error_code error; !std::filesystem::exists(program, error) && !build_script().empty()) {
    program = build_script();
    own_arguments.insert(own_arguments.begin(), "--build-tools");
  }
  std::exit(static_cast<int>(hand_on(program, command.c_str(), own_arguments)));
}

std::function<WithdrawReport> withdrawal_in_tools(WithdrawReport* withdraw) {
  return [withdraw](const Command& command, const Words& surplus) {
    const std::string folder = command.first_given("--out");
    if (is_folder(folder.empty() ? "results" : folder)) in_tools(withdraw)(command, surplus);
  };
}

ExitCode continue_in(const std::string& program) {
  return hand_on(program, own_arguments.at(0).c_str(), {own_arguments.begin() + 1, own_arguments.end()});
}

}  // namespace orrery::cli
