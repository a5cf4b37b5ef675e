// Standard output from the start of a program to its end.
#pragma once

#include <string_view>

#include "apps/cli/common/exit_code.h"

namespace orrery::cli {

// Call this first. It opens what the caller has closed, so that no file or pipe of ours becomes standard output by
// accident. From then on, a failed write is remembered, also if a child process makes it.
void secure_standard_streams();

// For a command with the output `-`: from now on, what it prints goes to standard error.
void reserve_standard_output();
// Writes a part of that output.
void write_streamed_output(std::string_view bytes);

// Flushes. If standard output could not be written, it says why and returns bad_input instead of `code`.
ExitCode finish(ExitCode code);

}  // namespace orrery::cli
