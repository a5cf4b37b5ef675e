// What makes a batch fail: its checks, its exit code and its JUnit report.
#pragma once

#include <filesystem>
#include <string>

#include <tl/expected.hpp>

#include "apps/cli/batch/command_batch.h"
#include "study/experiment/analysis/summary.h"

namespace orrery::cli {

// Checks --require-target and --junit before the runs. `folder` is that of the results. The error is one line.
tl::expected<void, std::string> check_gate(const BatchOptions& options, const experiment::Experiment& experiment,
                                           const std::filesystem::path& folder);

struct GateResult {
  ExitCode code = ExitCode::held;
  std::string text = {};  // for the terminal, if a required target is not met or a run does not pass
};
// Judges a finished batch, and writes the file of --junit.
GateResult conclude_gate(const BatchOptions& options, const experiment::Experiment& experiment,
                         const experiment::Summary& summary, const experiment::Store& store);
// For a batch that was interrupted.
void write_partial_junit(const BatchOptions& options, const experiment::BatchHarms& harms);

}  // namespace orrery::cli
