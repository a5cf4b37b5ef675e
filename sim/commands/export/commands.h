// The commands that only `orrery-tools` contains. The grammar reaches them through commands/parser/tools.h.
#pragma once

#include <string>

#include "commands/parser/tools.h"

namespace orrery::cli {

// The functions below, for main() or set_up_tools().
const Tools* all_tools();

// `run` with several scenarios, --measure or --junit.
ExitCode run_gate(const RunOptions& options);

// Runs every level of an experiment at every seed that its results lack, and writes the report.
ExitCode batch(const BatchOptions& options);
// Repeats one run of a batch from what was stored with it.
ExitCode rerun(const RerunOptions& options);
ExitCode describe_experiment(const std::string& name, const std::string& file);
// Checks that every level is a scenario that could run.
Validation validate_experiment(const std::string& name, const std::string& file);

// Both exit with 0 whatever they find.
ExitCode explain_command(const RunOptions& run, const ExplainOptions& options);
ExitCode weak_points_command(const RunOptions& run, bool shows_all, bool reports_progress);

// Exits with 0 however well the draft fits.
ExitCode import_command(const ImportOptions& options);

ExitCode fuzz_scenario(const FuzzOptions& options);
ExitCode shrink_run(const FuzzOptions& options);

// Lists the exercises, prints the task of one, or writes it to a folder.
ExitCode exercise_command(const ExerciseOptions& options);
ExitCode grade_command(const ExerciseOptions& options);
ExitCode describe_exercise(const std::string& what);
Validation validate_exercise(const std::string& what);
// Grades the start and the solutions. `seeds` is a checked range of further seeds, or empty.
Validation validate_challenge(const std::string& what, const std::string& seeds);
// The shipped ones.
std::vector<CatalogEntry> exercise_rows();
std::vector<CatalogEntry> challenge_rows();

// Prints the state of an aggregate after each of its events.
ExitCode replay(const ReplayOptions& options);

// Exports lessons, the policies of a call, or runs. `seeds` is a checked range for lessons or traces, or empty.
ExitCode export_any(const ExportOptions& options, const std::string& seeds);
ExitCode export_run(const ExportOptions& options);
ExitCode export_traces(const ExportOptions& options, std::optional<std::uint64_t> seed);
// A YAML file, or a name of the library. A run file is one whatever its name.
bool names_scenario(const std::string& what);

}  // namespace orrery::cli
