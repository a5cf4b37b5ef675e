// The forms of `orrery export`, among which export_any() chooses.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "apps/cli/export/command_export.h"

namespace orrery::cli {

ExitCode export_run(const ExportOptions& options);
ExitCode export_traces(const ExportOptions& options, std::optional<std::uint64_t> seed);
ExitCode export_lessons(const ExportOptions& options);
// It takes a course file.
ExitCode export_site(const ExportOptions& options);

// A YAML file, or a name of the library. A run file is one whatever its name.
bool names_scenario(const std::string& what);
// Whether an option is given that applies only to a run or a scenario.
bool has_run_options(const ExportOptions& options);

}  // namespace orrery::cli
