// The commands that a first run does not need. They are in a second program, `orrery-tools`, so that they are built
// only when a user asks for one. Both programs have the same grammar, help and completion.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "commands/describe/catalog.h"
#include "commands/parser/command_fuzz.h"
#include "commands/parser/commands.h"
#include "commands/parser/exercise_commands.h"
#include "commands/validate/validation.h"
#include "scenario/language/language.h"

namespace orrery::cli {

// commands/export/commands.h describes these functions.
struct Tools {
  ExitCode (*batch)(const BatchOptions& options);
  ExitCode (*rerun)(const RerunOptions& options);
  ExitCode (*explain)(const RunOptions& run, const ExplainOptions& options);
  ExitCode (*fuzz)(const FuzzOptions& options);
  ExitCode (*shrink)(const FuzzOptions& options);
  ExitCode (*exercise)(const ExerciseOptions& options);
  ExitCode (*grade)(const ExerciseOptions& options);
  ExitCode (*replay)(const ReplayOptions& options);
  ExitCode (*export_any)(const ExportOptions& options, const std::string& seeds);
  ExitCode (*describe_lesson)(const std::string& what, std::uint64_t seed);
  void (*validate_lessons)(const std::string& what, const std::string& seeds, const ReportValidation& report);
  ExitCode (*describe_experiment)(const std::string& name, const std::string& file);
  Validation (*validate_experiment)(const std::string& name, const std::string& file);
  ExitCode (*describe_exercise)(const std::string& what);
  Validation (*validate_exercise)(const std::string& what);
  std::vector<CatalogEntry> (*exercise_rows)();
  language::Format (*lesson_format)();
  language::Format (*exercise_format)();
  Validation (*validate_challenge)(const std::string& what, const std::string& seeds);
  std::vector<CatalogEntry> (*challenge_rows)();
  language::Format (*challenge_format)();
  Validation (*validate_course)(const std::string& path);
  language::Format (*course_format)();
  ExitCode (*weak_points)(const RunOptions& run, bool shows_all, bool reports_progress);
  ExitCode (*run_gate)(const RunOptions& options);
  ExitCode (*import_traces)(const ImportOptions& options);
};

// Must be called before tools(). `linked` is null in `orrery`; `arguments` is the command line after the program.
void set_up_tools(const Tools* linked, std::vector<std::string> arguments = {});

// In `orrery` this does not return: it replaces the process by `orrery-tools`, which repeats the command from its
// start. So call it before the command prints anything or reads standard input.
const Tools& tools();

}  // namespace orrery::cli
