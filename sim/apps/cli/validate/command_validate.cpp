#include "apps/cli/validate/command_validate.h"

#include <algorithm>
#include <sstream>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "apps/cli/common/console.h"
#include "apps/cli/common/file_kind.h"
#include "apps/cli/common/loading.h"
#include "apps/cli/documents/documents.h"
#include "apps/cli/validate/command_schema.h"
#include "apps/cli/validate/validation.h"
#include "base/core/value_text.h"
#include "base/text/json.h"
#include "run/launch.h"
#include "run/run.h"
#include "scenario/checks/knob_check.h"
#include "scenario/language/schema.h"
#include "scenario/reference/check_terms.h"
#include "study/experiment/catalog.h"
#include "teaching/lesson/catalog.h"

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

Validation validate_scenario(const std::string& file) {
  const auto text = read_text(file);
  const auto scenario = text ? load(*text, {}, {}) : tl::unexpected(text.error());
  if (!scenario) return {file, ExitCode::bad_input, scenario.error()};
  const std::string warnings = scenario->warnings.str() + check_knobs(*text, *scenario).str() +
                               reference::check_terms(text->shown_name, text->text).str();
  if (const std::string error = find_platform_error(*scenario); !error.empty())
    return {file, ExitCode::bad_input, warnings + error};
  const auto begun = begin_run(*scenario);
  if (begun) return {file, ExitCode::held, warnings, {}, 0, scenario->inputs};
  const RunError& error = begun.error();
  return {
      file, error.kind == RunError::Kind::died ? ExitCode::bug : ExitCode::bad_input,
      warnings + (error.kind == RunError::Kind::input ? error.text : fmt::format("orrery validate: {}\n", error.text))};
}

nlohmann::ordered_json input_json(const RecognisedInput& input) {
  return {{"file", input.file},
          {"use", input.use},
          {"format", input.format},
          {"rows", input.rows},
          {"count", input.count},
          {"low_ns", input.low.nanoseconds()},
          {"high_ns", input.high.nanoseconds()},
          {"column", input.column},
          {"unit", input.unit},
          {"notes", input.notes}};
}

// The inverse of Diagnostic::str(). The readers pass their findings on as text, some of it without a location.
nlohmann::ordered_json diagnostics_json(const std::string& messages) {
  nlohmann::ordered_json list = nlohmann::ordered_json::array();
  std::istringstream lines(messages);
  for (std::string line; std::getline(lines, line);) {
    if (line.empty() || line.starts_with(' ')) continue;  // the quoted line and its caret
    const std::size_t at = std::min(line.find(": error: "), line.find(": warning: "));
    if (at == std::string::npos && !list.empty() && !line.starts_with("orrery")) {
      std::string& note = list.back()["note"].get_ref<std::string&>();
      note += (note.empty() ? "" : "\n") + line;
      continue;
    }
    std::string file = at == std::string::npos ? "" : line.substr(0, at);
    std::int64_t row = 0, column = 0;
    for (int numbers = 0; numbers < 2 && file.find(':') != std::string::npos; ++numbers) {
      const auto number = read_integer(std::string_view(file).substr(file.rfind(':') + 1));
      if (!number) break;
      column = std::exchange(row, *number);
      file.erase(file.rfind(':'));
    }
    const bool is_warning = at != std::string::npos && line[at + 2] == 'w';
    list.push_back({{"severity", is_warning ? "warning" : "error"},
                    {"file", file},
                    {"line", row},
                    {"column", column},
                    {"text", at == std::string::npos ? line : line.substr(line.find(": ", at + 2) + 2)},
                    {"note", ""}});
  }
  return list;
}

bool takes_seeds(const std::string& file) { return kind_of(file) == FileKind::challenge || lesson::names_lessons(file); }

}  // namespace

ExitCode validate(const ValidateOptions& options) {
  const Words& files = options.files;
  const std::string& seeds = options.seeds;
  const bool json = options.json;
  if (!seeds.empty() && !std::ranges::all_of(files, takes_seeds))
    return refuse("validate", "--seeds applies only to lessons and challenges; for a scenario use `orrery run --seeds`");
  ExitCode code = ExitCode::held;
  nlohmann::ordered_json list = nlohmann::ordered_json::array();
  const ReportValidation report = [&](const Validation& found) {
    const bool is_valid = found.code == ExitCode::held;
    code = worse(code, found.code);
    complain_text(found.messages);
    list.push_back({{"file", found.name}, {"valid", is_valid}, {"diagnostics", diagnostics_json(found.messages)}});
    if (!found.counted.empty()) list.back()[std::string(found.counted)] = found.count;
    for (const RecognisedInput& input : found.inputs) list.back()["inputs"].push_back(input_json(input));
    if (!found.grades_json.empty()) list.back()["grades"] = parse_json(found.grades_json);
    if (!is_valid && !json && !found.grades_text.empty()) print(fmt::format("{}: not valid\n{}", found.name, found.grades_text));
    if (!is_valid || json) return;
    print(fmt::format("{}: valid{}\n", found.name,
                      found.counted.empty() ? "" : fmt::format(", {} {}", found.count, found.counted)));
    for (const RecognisedInput& input : found.inputs) print(fmt::format("  {}\n", input_line(input)));
    print(found.grades_text);
  };
  for (const std::string& file : files) {
    if (kind_of(file) == FileKind::exercise)
      report(in_tools(validate_exercise)(file));
    else if (kind_of(file) == FileKind::challenge)
      report(in_tools(validate_challenge)(file, seeds));
    else if (kind_of(file) == FileKind::course_file)
      report(in_tools(validate_course)(file));
    else if (lesson::names_lessons(file))
      in_tools(validate_lessons)(file, seeds, report);
    else if (const std::string found = experiment::find_experiment(file); !found.empty())
      report(in_tools(validate_experiment)(file, found));
    else
      report(validate_scenario(file));
  }
  if (json) print_json({{"valid", code == ExitCode::held}, {"files", list}});
  return code;
}

ExitCode schema(const SchemaOptions& options) {
  const std::string& of = options.of;
  print(of == "scenario"     ? schema_text()
        : of == "experiment" ? experiment_schema_text()
                             : schema_text(in_tools(document_format)(of)));
  return ExitCode::held;
}

}  // namespace orrery::cli
