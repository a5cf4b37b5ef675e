// The progress of any command that waits for runs in child processes.
#pragma once

#include "apps/cli/dispatch/command.h"

namespace orrery::cli {

// Shows it from now on, if the command declares progress and someone is watching. A terminal shows it only after a
// second without other output, and never beside the command's own ProgressLine.
void show_run_progress(const Command& command);

}  // namespace orrery::cli
