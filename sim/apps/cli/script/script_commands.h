// The commands that the script `./orrery` carries out itself, because they build first. The table has them for the
// help.
#pragma once

#include <vector>

#include "apps/cli/dispatch/command.h"

namespace orrery::cli {

std::vector<Command> script_commands();

}  // namespace orrery::cli
