// The help of declared commands, as wide as the page.
#pragma once

#include <span>
#include <string>

#include "apps/cli/dispatch/command.h"

namespace orrery::cli {

// "--seed N", or the name of an argument.
std::string option_synopsis(const Option& option);
// "orrery why [OPTION ...] run event".
std::string command_synopsis(const Command& command);
// With --help.
Words long_option_names(const Command& command);

std::string command_help(const Command& command);
// The available commands by group. The brief form fits a screen.
std::string commands_overview(std::span<const Command> commands, bool is_brief);
// Wraps prose, and leaves indented lines as they are.
std::string footer_text(const std::string& footer);

}  // namespace orrery::cli
