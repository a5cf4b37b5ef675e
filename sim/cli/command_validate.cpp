#include <algorithm>

#include <fmt/format.h>

#include "cli/commands.h"
#include "cli/console.h"
#include "cli/loading.h"
#include "cli/tools.h"
#include "experiment/catalog.h"
#include "lesson/catalog.h"
#include "reference/check_terms.h"
#include "run/launch.h"
#include "run/run.h"
#include "scenario/knob_check.h"
#include "scenario/schema.h"

namespace orrery::cli {

namespace {

// What only a run can see is seen in its first instant.
tl::expected<RunResult, RunError> begin_run(const Scenario& scenario) {
  RunRequest request;
  request.until = Instant::start();
  request.measures = false;
  request.starts_programs = false;
  return launch([&] { return run_scenario(scenario, request); });
}

}  // namespace

ExitCode validate(const std::vector<std::string>& files, const std::string& lesson_seeds) {
  if (!lesson_seeds.empty() && !std::ranges::all_of(files, lesson::names_lessons))
    return refuse("validate", "--seeds applies only to lessons; for a scenario use `orrery run --seeds`");
  // tools() may restart the command, so it must come before any output.
  for (const std::string& file : files)
    if (lesson::names_lessons(file) || !experiment::find_experiment(file).empty()) tools();
  ExitCode code = ExitCode::held;
  for (const std::string& file : files) {
    if (lesson::names_lessons(file)) {
      code = worse(code, tools().validate_lessons(file, lesson_seeds));
      continue;
    }
    if (const std::string found = experiment::find_experiment(file); !found.empty()) {
      code = worse(code, tools().validate_experiment(file, found));
      continue;
    }
    const auto text = read_text(file);
    const auto scenario = text ? load(*text, {}, {}) : tl::unexpected(text.error());
    if (!scenario) {
      complain_text(scenario.error());
      code = ExitCode::bad_input;
      continue;
    }
    complain_text(scenario->warnings.str());
    complain_text(check_knobs(*text, *scenario).str());
    complain_text(reference::check_terms(text->shown_name, text->text).str());
    if (const std::string error = find_platform_error(*scenario); !error.empty()) {
      complain_text(error);
      code = ExitCode::bad_input;
      continue;
    }
    if (const auto begun = begin_run(*scenario); !begun) {
      const bool is_input = begun.error().kind == RunError::Kind::input;
      is_input ? complain_text(begun.error().text) : complain(begun.error().text, "validate");
      code = worse(code, begun.error().kind == RunError::Kind::died ? ExitCode::bug : ExitCode::bad_input);
      continue;
    }
    print(fmt::format("{}: valid\n", file));
    for (const RecognisedInput& input : scenario->inputs) print(fmt::format("  {}\n", input_line(input)));
  }
  return code;
}

ExitCode schema(const std::string& of) {
  print(of == "lesson"       ? tools().lesson_schema()
        : of == "exercise"   ? tools().exercise_schema()
        : of == "experiment" ? experiment_schema_text()
                             : schema_text());
  return ExitCode::held;
}

}  // namespace orrery::cli
