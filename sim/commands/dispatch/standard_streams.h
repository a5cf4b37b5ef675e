// Standard output from the start of a program to its end.
#pragma once

#include "commands/common/exit_code.h"

namespace orrery::cli {

// Call this first. It opens what the caller has closed, so that no file or pipe of ours becomes standard output by
// accident. From then on, a failed write is remembered, also if a child process makes it.
void secure_standard_streams();

// Flushes. If standard output could not be written, it says why and returns bad_input instead of `code`.
ExitCode finish(ExitCode code);

}  // namespace orrery::cli
