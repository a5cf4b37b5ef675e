// Reads a command line into the options of a declared command.
#pragma once

#include <span>
#include <string>

#include <tl/expected.hpp>

#include "apps/cli/dispatch/command.h"

namespace orrery::cli {

// Why the command does not run.
struct EarlyExit {
  std::string text;                     // with its final newline
  ExitCode code = ExitCode::bad_input;  // held: the text is the help, and belongs on standard output

  // Prints the text.
  ExitCode show() const;
};

// "orrery run: TEXT", and where to find help. `command` may be empty.
EarlyExit usage_error(std::string_view command, std::string_view text);

// Stores and checks the values, and binds the programs. `arguments` follow the command's name. An unknown option is
// looked up in `others`. Even a wrong command line withdraws the earlier report that it names.
tl::expected<void, EarlyExit> parse_arguments(Command& command, const Words& arguments,
                                              std::span<const Command> others = {});

}  // namespace orrery::cli
