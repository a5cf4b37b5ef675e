// Applies what a command declares about its files. docs/look-up/files.md has the rules for users.
#pragma once

#include <string>

#include <tl/expected.hpp>

#include "apps/cli/dispatch/command.h"

namespace orrery::cli {

// Empty unless an input is a file of another kind; see wrong_kind_error().
std::string wrong_input_error(const Command& command);

// Empty unless an output is named like an option, or is `-` although it cannot be standard output.
std::string output_name_error(const Command& command);
// Whether an output is `-`.
bool streams_output(const Command& command);

// Replaces each earlier JUnit report that the command line names by one that says "did not finish". So however the
// command ends, no CI service publishes the earlier result as its own.
void withdraw_earlier_reports(const Command& command);
bool is_junit_report(const std::string& path);

// Checks the outputs against their rules, against each other and against the declared inputs. The error is one line.
//
// Only its reader knows which further files an input names. So from now on, reading one of the outputs ends the
// process with bad_input, and an output folder keeps every input. A command reads its inputs before it writes.
tl::expected<void, std::string> protect_files(const Command& command);

}  // namespace orrery::cli
