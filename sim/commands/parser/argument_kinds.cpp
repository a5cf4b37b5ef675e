#include "commands/parser/argument_kinds.h"

#include <algorithm>
#include <filesystem>

#include <fmt/ranges.h>

#include "commands/common/file_kind.h"
#include "exercise/catalog.h"
#include "export/catalog.h"
#include "reference/lookup.h"

namespace orrery::cli {

std::string check_argument_kinds(const std::string& command, const Asked& asked) {
  using enum FileKind;
  std::string error;
  const auto need = [&](const std::vector<std::string>& names, std::initializer_list<FileKind> kinds) {
    for (const std::string& name : names)
      if (error.empty() && !name.empty()) error = wrong_kind_error(name, kinds);
  };
  // Only the arguments of the command that was given have a value.
  // The gate reports a wrong file with the results of the others.
  need({asked.run.needs_gate() ? "" : asked.run.scenario, asked.fuzz.scenario}, {scenario});
  need({asked.batch.experiment}, {scenario, experiment});
  need({asked.rerun.results}, {results});
  for (const std::string& name : asked.imported.traces)
    if (std::error_code ignored; !std::filesystem::is_directory(name, ignored)) need({name}, {FileKind::traces});
  need({asked.log.run, asked.why.run, asked.state.run, asked.replay.run, asked.diff.a, asked.diff.b}, {run_file});
  if (!asked.exercise.exercise.empty() &&
      std::ranges::count(orrery::exercise::shipped_names(), asked.exercise.exercise) == 0)
    need({asked.exercise.exercise}, {exercise, challenge});
  // In a class, one student's wrong file must not stop the grading of the others.
  if (std::error_code ignored; asked.exercise.submissions.size() == 1 &&
                               !std::filesystem::is_directory(asked.exercise.submissions.front(), ignored)) {
    const FileKind task = kind_of(orrery::exercise::exercise_file(asked.exercise.exercise));
    if (task != unknown) need(asked.exercise.submissions, {task == challenge ? scenario : program});
  }
  for (const std::string& binding : asked.nodes) need({binding.substr(binding.find('=') + 1)}, {program});

  const std::string words = fmt::format("{}", fmt::join(asked.words, " "));
  if (command == "validate")
    need(asked.words, {scenario, experiment, lesson, course, course_file, exercise, challenge});
  if (command == "describe" && kind_of(words) != course && kind_of(words) != unknown &&
      reference::lookup(words).empty())
    need({words}, {scenario, experiment, lesson, exercise, challenge});

  const ExportOptions& exported = asked.exported;
  if (exported.to == "html" && exported.call.empty())
    need({exported.scenario}, {run_file, scenario, lesson, course});
  else if (exported.to == "site" || kind_of(exported.scenario) == course_file)
    need({exported.scenario}, {exported.to == "site" ? course_file : run_file});
  else if (exported.to == "gift" || exported.to == "runs")
    need({exported.scenario}, {lesson, course});
  else if (exported.to == kTracesFormatName && exported.call.empty())
    need({exported.scenario}, {run_file, scenario});
  else if (std::ranges::count(run_format_names(), exported.to) > 0 && exported.call.empty())
    need({exported.scenario}, {run_file});
  else if (!exported.call.empty() || std::ranges::count(kSettingsFormatNames, exported.to) > 0)
    need({exported.scenario}, {scenario});
  need(exported.more_runs, {run_file});
  return error;
}

}  // namespace orrery::cli
