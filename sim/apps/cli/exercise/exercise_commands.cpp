#include <algorithm>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "apps/cli/common/console.h"
#include "apps/cli/describe/catalog.h"
#include "apps/cli/dispatch/named_output.h"
#include "apps/cli/documents/documents.h"
#include "apps/cli/exercise/command_exercise.h"
#include "base/text/json.h"
#include "run/launch.h"
#include "scenario/document/text_file.h"
#include "study/experiment/report/report.h"
#include "teaching/exercise/comments.h"
#include "teaching/exercise/design_proof.h"
#include "teaching/exercise/design_task.h"
#include "teaching/exercise/grade_report.h"
#include "teaching/exercise/gradescope.h"
#include "teaching/exercise/hand_out.h"
#include "teaching/exercise/revision.h"

namespace orrery::cli {

namespace {

ExitCode list_exercises() {
  print(entries_text(exercise_rows()));
  print_entries("In a challenge, you design a system within a budget, without programming:", challenge_rows());
  print("\n`orrery exercise NAME` prints the task; `orrery exercise NAME DIR` writes it, with a file to edit.\n");
  return ExitCode::held;
}

ExitCode print_task(const exercise::Exercise& exercise) {
  const std::string path = (exercise.folder / exercise::kTaskFile).string();
  const auto task =
      exercise.challenge ? exercise::design_task(*exercise.challenge, exercise.name) : read_text_file(path);
  if (!task) return refuse("exercise", fmt::format("{}: {}", path, task.error().text));
  print(exercise.challenge ? *task : exercise::markdown_without_comments(*task));
  return ExitCode::held;
}

void describe_programs(const exercise::Exercise& exercise) {
  print(fmt::format("{}: an exercise\n  {}\n\nFolder  {}\n", exercise.name, exercise.title, exercise.folder.string()));
  for (const exercise::Part& part : exercise.parts)
    print(fmt::format("Group   {}{}\n", part.group, part.file == exercise::kSolutionFile ? "" : ", in " + part.file));
}

void describe_palette(const std::string& name, const challenge::Challenge& challenge) {
  print(fmt::format("{}: a challenge\n  {}\n\nFile    {}\nBudget  {}\n", name, challenge.title, challenge.path,
                    challenge.budget));
  std::vector<CatalogEntry> rows;
  rows.reserve(challenge.parts.size() + challenge.settings.size());
  for (const challenge::Part& part : challenge.parts)
    rows.push_back({part.id, fmt::format("{} (price {})", part.name, part.price)});
  for (const challenge::OpenSetting& setting : challenge.settings)
    rows.push_back({setting.path, fmt::format("{} (price {})", setting.label, setting.price)});
  print_entries("Parts and settings", rows);
}

// Also refuses a frozen exercise that has changed.
tl::expected<exercise::Exercise, std::string> read_unchanged(const std::string& what) {
  auto read = exercise::read_exercise(what);
  if (read)
    if (const auto revision = exercise::revision_of(*read); !revision)
      return tl::unexpected(fmt::format("{}: error: {}\n", what, revision.error()));
  return read;
}

ExitCode write_gradescope(const exercise::Exercise& exercise, const ExerciseOptions& options) {
  auto out = open_output("--gradescope", options.gradescope);
  if (!out) return refuse("exercise", out.error());
  const auto written = exercise::write_autograder(exercise, options.portable_archive, options.private_seeds, *out);
  if (!written) return refuse("exercise", written.error());
  print(fmt::format("Wrote {}. Upload it under \"Configure Autograder\" in Gradescope.\n",
                    options.gradescope == kStandardOutput ? "the autograder" : options.gradescope));
  return ExitCode::held;
}

}  // namespace

ExitCode exercise_command(const ExerciseOptions& options) {
  if (options.exercise.empty()) return list_exercises();
  const auto read = exercise::read_exercise(options.exercise);
  if (!read) return refuse_text(read.error());
  complain_text(read->warnings);
  if (!options.gradescope.empty()) return write_gradescope(*read, options);
  if (options.folder.empty()) return print_task(*read);
  const std::filesystem::path folder = options.folder;
  const auto handed = options.freeze ? exercise::freeze(*read, folder) : exercise::hand_out(*read, folder);
  if (!handed) return refuse("exercise", handed.error());
  if (!handed->withheld.empty())
    complain(fmt::format("note: not handed out, because neither {} nor a stage refers to it: {}", exercise::kTaskFile,
                         fmt::join(handed->withheld, ", ")),
             "exercise");
  const auto word = [&](const std::filesystem::path& name) { return experiment::shell_word((folder / name).string()); };
  print_paragraph(fmt::format("Wrote {} to {}.", fmt::join(handed->written, ", "), options.folder), "");
  if (options.freeze) {
    print(
        fmt::format("\nThis copy is frozen. Use it in place of the exercise's name:\n  orrery grade {} SUBMISSION...\n",
                    experiment::shell_word((folder.has_parent_path() ? folder : "." / folder).string())));
    return ExitCode::held;
  }
  if (read->challenge) {
    const std::string name = exercise::handed_name(*read);
    print(fmt::format(
        "\nRead {0}, then edit {1}.\n  Or use the mouse:  orrery gui {2}\n  Grade all stages:  orrery grade {2} {1}\n",
        word(exercise::kTaskFile), word(challenge::kDesignFile), exercise::is_shipped(*read) ? name : word(name)));
    return ExitCode::held;
  }
  std::vector<std::string> files;
  for (const exercise::Part& part : read->parts)
    if (std::ranges::count(files, word(part.file)) == 0) files.push_back(word(part.file));
  const exercise::Stage& first = read->stages.front();
  print(fmt::format(
      "\nRead {}, then edit {}.\n  Run the first stage:  orrery run {}{}\n  Grade all stages:     orrery grade {} {}\n",
      word(exercise::kTaskFile), fmt::join(files, ", "), word(first.file), exercise::node_options(first, folder),
      experiment::shell_word(read->name), files.size() == 1 ? files.front() : experiment::shell_word(options.folder)));
  return ExitCode::held;
}

std::vector<CatalogEntry> exercise_rows() {
  std::vector<CatalogEntry> rows;
  for (const std::string& name : exercise::shipped_exercises()) {
    const auto read = exercise::read_exercise(name);
    rows.push_back({name, read ? fmt::format("{} ({} stages)", read->title, read->stages.size()) : read.error()});
  }
  return rows;
}

std::vector<CatalogEntry> challenge_rows() {
  std::vector<CatalogEntry> rows;
  for (const challenge::Challenge& one : challenge::shipped_challenges())
    rows.push_back({one.name, fmt::format("{} (challenge, {} stages{})", one.title, one.stages.size(),
                                          one.minutes > 0 ? fmt::format(", {} minutes", one.minutes) : "")});
  return rows;
}

ExitCode describe_exercise(const std::string& what) {
  const auto read = exercise::read_exercise(what);
  if (!read) return refuse_text(read.error());
  if (read->challenge)
    describe_palette(what, *read->challenge);
  else
    describe_programs(*read);
  std::vector<CatalogEntry> stages;
  stages.reserve(read->stages.size());
  for (const exercise::Stage& stage : read->stages)
    stages.push_back({stage.id, fmt::format("{} ({} points, seeds {})", stage.title, stage.points,
                                            experiment::seeds_text(stage.seeds))});
  print_entries("Stages", stages);
  print(fmt::format("\n`orrery exercise {}` prints the task.\n", experiment::shell_word(what)));
  return ExitCode::held;
}

Validation validate_exercise(const std::string& what) {
  const auto read = read_unchanged(what);
  if (!read) return {what, ExitCode::bad_input, read.error()};
  return {what, ExitCode::held, read->warnings, "stages", read->stages.size()};
}

Validation validate_challenge(const std::string& what, const std::string& seeds) {
  const auto read = read_unchanged(what);
  if (!read) return {what, ExitCode::bad_input, read.error()};
  if (!read->challenge) return validate_exercise(what);
  const exercise::Proof proof =
      exercise::prove_challenge(*read, {experiment::read_seeds(seeds), available_processors()});
  nlohmann::ordered_json grades = nlohmann::ordered_json::array();
  for (const exercise::Grade& graded : proof.grades) grades.push_back(exercise::grade_json(graded));
  return {.name = what,
          .code = proof.errors.empty() ? ExitCode::held : ExitCode::bad_input,
          .messages = proof.warnings + proof.errors,
          .counted = "stages",
          .count = read->stages.size(),
          .grades_text = exercise::proof_text(proof),
          .grades_json = dump_json(grades)};
}

}  // namespace orrery::cli
