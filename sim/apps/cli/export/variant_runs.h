// Runs the variants of a scenario into temporary run files.
#pragma once

#include <vector>

#include <tl/expected.hpp>

#include "apps/cli/export/command_export.h"
#include "run/launch.h"
#include "run/run_file/run_file.h"
#include "study/experiment/inputs.h"

namespace orrery::cli {

// The files live as long as the folder. An error has been printed.
using RecordedRuns = tl::expected<std::vector<run_file::RunFile>, ExitCode>;

// Prints why a run for an export has failed.
ExitCode report_export_error(const RunError& error);

// Every variant of the scenario that `options` names, or the one that it selects.
RecordedRuns record_variants(const ExportOptions& options, output::ScratchFolder& folder);
// The other variants of a run's stored scenario, with the same seed, overrides and end.
RecordedRuns record_other_variants(const run_file::RunFile& run, output::ScratchFolder& folder);

}  // namespace orrery::cli
