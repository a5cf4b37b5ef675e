#include <algorithm>
#include <cctype>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/catalog.h"
#include "cli/console.h"
#include "exercise/grade_report.h"
#include "experiment/report.h"
#include "fuzz/example_file.h"
#include "run/launch.h"
#include "scenario/text_file.h"
#include "tools/commands.h"

namespace orrery::cli {

namespace {

ExitCode exercise_error(const std::string& text) {
  complain_text(text);
  return ExitCode::bad_input;
}

ExitCode list_exercises() {
  std::vector<CatalogEntry> rows;
  for (const std::string& name : exercise::shipped_exercises()) {
    const auto read = exercise::read_exercise(name);
    if (!read) return exercise_error(read.error());
    rows.push_back({name, fmt::format("{} ({} stages)", read->title, read->stages.size())});
  }
  print(entries_text(rows));
  print("\n`orrery exercise NAME` prints the task; `orrery exercise NAME DIR` writes it, with a skeleton.\n");
  return ExitCode::held;
}

// A folder name for each submission, without the path that they share: "alice" for class/alice/solution.py.
std::vector<std::string> result_folders(const std::vector<std::string>& submissions) {
  std::string shared = submissions.front();
  std::vector<std::string> names;
  names.reserve(submissions.size());
  for (const std::string& path : submissions)
    while (!shared.empty() && (!shared.ends_with('/') || !path.starts_with(shared) || path == shared))
      shared.pop_back();
  for (const std::string& path : submissions) {
    std::string name = path.substr(shared.size());
    for (const std::string_view ending : {"/solution.py", ".py", "/"})
      if (name.ends_with(ending)) name.erase(name.size() - ending.size());
    std::ranges::replace_if(name, [](unsigned char c) { return c < 0x80 && std::isalnum(c) == 0 && c != '_'; }, '-');
    name = name.empty() ? "submission" : name.substr(0, 100);
    while (std::ranges::count(names, name) > 0) name += fmt::format("-{}", names.size() + 1);
    names.push_back(name);
  }
  return names;
}

}  // namespace

ExitCode exercise_command(const ExerciseOptions& options) {
  if (options.exercise.empty()) return list_exercises();
  const auto read = exercise::read_exercise(options.exercise);
  if (!read) return exercise_error(read.error());
  if (options.folder.empty()) {
    const std::string path = (read->folder / "task.md").string();
    const auto task = read_text_file(path);
    if (!task) return refuse("exercise", fmt::format("{}: {}", path, task.error().text));
    print(*task);
    return ExitCode::held;
  }
  const std::filesystem::path folder = options.folder;
  const auto names = exercise::hand_out(*read, folder);
  if (!names) return refuse("exercise", names.error());
  const auto word = [&](const std::filesystem::path& name) { return experiment::shell_word((folder / name).string()); };
  print_paragraph(fmt::format("Wrote {} to {}.", fmt::join(*names, ", "), options.folder), "");
  print(
      fmt::format("\nRead {0}, then edit {1}.\n  Run the first stage:  orrery run {2} --node {3}={1}\n"
                  "  Grade all stages:     orrery grade {4} {1}\n",
                  word("task.md"), word(exercise::kSolutionFile),
                  word(std::filesystem::path(read->stages.front().text.path).filename()), read->group,
                  experiment::shell_word(read->name)));
  return ExitCode::held;
}

ExitCode grade_command(const ExerciseOptions& options) {
  namespace fs = std::filesystem;
  const auto read = exercise::read_exercise(options.exercise);
  if (!read) return exercise_error(read.error());
  const auto is_missing = [](const std::string& path) {
    std::error_code error;
    return !fs::exists(fs::symlink_status(path, error));
  };
  if (std::ranges::all_of(options.submissions, is_missing))
    return refuse("grade", fmt::format("no such file or folder: {}", options.submissions.front()));
  const auto sandbox = options.no_sandbox ? exercise::Sandbox::none() : exercise::Sandbox::create();
  if (!sandbox)
    return refuse("grade", fmt::format("no sandbox is available ({}). Install the package bubblewrap and allow user "
                                       "namespaces, or add --no-sandbox if you trust every submission",
                                       sandbox.error()));

  const fs::path name = fs::weakly_canonical(read->folder / "exercise.yaml").parent_path().filename();
  const fs::path out = options.folder.empty() ? fs::path("results/grades") / name : fs::path(options.folder);
  const std::vector<std::string> folders = result_folders(options.submissions);
  exercise::GradeSettings settings{experiment::read_seeds(options.private_seeds),
                                   options.jobs > 0 ? options.jobs : available_processors()};
  std::vector<exercise::Grade> grades;
  ExitCode code = ExitCode::held;
  for (std::size_t i = 0; i < folders.size(); ++i) {
    const fs::path own = folders.size() == 1 ? out : out / folders[i];
    settings.out = own / "failures";
    auto graded = exercise::grade(*read, options.submissions[i], *sandbox, settings);
    if (!graded) return exercise_error(graded.error());
    print(fmt::format("{}\n", exercise::grade_text(*read, *graded)));
    for (const exercise::StageGrade& stage : graded->stages) code = worse(code, exit_code(stage.verdict));
    grades.push_back(*std::move(graded));
    // Written after each submission, so an interrupted class keeps what was graded.
    auto written = fuzz::write_whole_file(own / "results.json", exercise::gradescope_json(*read, grades.back()));
    if (written) written = fuzz::write_whole_file(out / "grades.csv", exercise::grades_csv(*read, grades));
    if (!written) return refuse("grade", written.error());
  }
  print(fmt::format("Wrote grades.csv and results.json to {}.\n", out.string()));
  return code;
}

}  // namespace orrery::cli
