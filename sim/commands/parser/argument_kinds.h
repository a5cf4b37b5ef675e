// Which kinds of file each command takes.
#pragma once

#include <string>

#include "commands/parser/command_grammar.h"

namespace orrery::cli {

// Empty unless the command was given a file of another kind; see wrong_kind_error().
std::string check_argument_kinds(const std::string& command, const Asked& asked);

}  // namespace orrery::cli
