// Finds the command that a command line names, and carries it out.
#pragma once

#include <span>

#include "apps/cli/dispatch/command.h"
#include "apps/cli/dispatch/other_programs.h"

namespace orrery::cli {

// The result is the process's exit code.
int main(int argc, char** argv, Program program);

// "unknown command 'x'", with the command or the page of the manual that was probably meant.
std::string unknown_command_text(const std::string& word, std::span<const Command> commands);

}  // namespace orrery::cli
