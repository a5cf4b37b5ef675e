// The table of commands.
#pragma once

#include <vector>

#include "apps/cli/dispatch/command.h"

namespace orrery::cli {

// In the order of the help. Each call gives new declarations, with options of their own.
std::vector<Command> all_commands();

}  // namespace orrery::cli
