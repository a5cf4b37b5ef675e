#include <algorithm>
#include <cstdio>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "commands/common/console.h"
#include "commands/describe/catalog.h"
#include "commands/dispatch/named_output.h"
#include "commands/documents/documents.h"
#include "commands/exercise/class_reporter.h"
#include "commands/exercise/command_grade.h"
#include "experiment/report/report.h"
#include "input/installation.h"
#include "output/interrupt.h"
#include "run/launch.h"
#include "scenario/document/text_file.h"
#include "teaching/exercise/design_file.h"
#include "teaching/exercise/design_proof.h"
#include "teaching/exercise/comments.h"
#include "teaching/exercise/design_task.h"
#include "teaching/exercise/grade_design.h"
#include "teaching/exercise/grade_folder.h"
#include "teaching/exercise/grade_report.h"
#include "teaching/exercise/gradescope.h"
#include "teaching/exercise/hand_out.h"
#include "teaching/exercise/revision.h"
#include "text/json.h"
#include "text/safe_text.h"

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
  print(fmt::format("Wrote {}. Upload it under \"Configure Autograder\" in Gradescope.\n", options.gradescope));
  return ExitCode::held;
}

// Removes the other stages. The error is one line.
tl::expected<void, std::string> choose_stages(exercise::Exercise& exercise, const std::vector<std::string>& ids) {
  std::vector<std::string_view> known;
  known.reserve(exercise.stages.size());
  for (const exercise::Stage& stage : exercise.stages) known.emplace_back(stage.id);
  for (const std::string& id : ids)
    if (std::ranges::count(known, id) == 0)
      return tl::unexpected(
          fmt::format("--stage: there is no stage {}; the stages are {}", in_quotes(id), fmt::join(known, ", ")));
  if (!ids.empty())
    std::erase_if(exercise.stages, [&](const auto& stage) { return std::ranges::count(ids, stage.id) == 0; });
  return {};
}

void grade_note(const std::string& text) {
  std::fflush(stdout);
  complain("note: " + single_line(text), "grade");
}

void note_frozen_state(const exercise::Exercise& exercise, const exercise::Revision& revision) {
  if (revision.frozen_by.empty() && exercise::frozen_revision(exercise.name))
    grade_note(fmt::format("{0} is the shipped exercise; write ./{0} for your frozen one", exercise.name));
  if (!revision.frozen_by.empty() && revision.frozen_by != program_version())
    grade_note(fmt::format("Orrery {} froze this exercise, and this is {}; runs may differ", revision.frozen_by,
                           program_version()));
}

bool may_be_class(const exercise::Grade& graded) {
  const auto is_design = [](const auto& file) { return exercise::resembles_design(file.second); };
  std::error_code error;
  return std::filesystem::is_directory(graded.submission.name, error) &&
         std::ranges::count_if(graded.unpacked.files, is_design) > 1;
}

// Grades, saves and prints one submission after another.
struct ClassGrader {
  const GradeOptions& options;
  const exercise::Exercise& task;
  const std::vector<exercise::Submission>& submissions;
  const exercise::Sandbox* sandbox;  // null for a challenge
  const exercise::GradeFolder& out;
  ClassReporter reporter;
  exercise::GradeSettings settings = {};
  nlohmann::ordered_json grades = nlohmann::ordered_json::array();
  ExitCode code = ExitCode::held;
  std::size_t graded_count = 0, kept_count = 0, changed_count = 0;

  bool is_partial() const { return !options.stages.empty(); }

  void show(const std::string& text) const {
    if (!options.json) print(text);
    std::fflush(stdout);
  }

  bool stop(const std::string& error) {
    code = refuse("grade", error);
    return false;
  }

  // False after an error or a signal.
  bool grade(std::size_t position) {
    bool is_restored = false;
    const bool may_restore = submissions.size() > 1 && !options.regrade && !is_partial();
    settings.restore = [&](exercise::Grade& graded) {
      return is_restored = may_restore && out.restore(position, graded);
    };
    // The last stage comes with the total, which is printed only once it is saved.
    settings.on_stage = [&](const exercise::Grade& graded) {
      if (graded.stages.size() < task.stages.size()) show(exercise::progress_text(task, graded));
    };
    auto graded = sandbox != nullptr ? exercise::grade(task, submissions[position], *sandbox, settings)
                                     : exercise::grade_submitted_design(task, submissions[position], settings);
    if (!graded) code = refuse_text(graded.error());
    if (!graded || output::is_interrupted()) return false;
    const std::string name = single_line(graded->submission.name);
    if (sandbox != nullptr && !is_restored &&
        std::ranges::count(graded->stages, Verdict::failed, &exercise::StageGrade::verdict) > 0)
      if (const auto works = sandbox->check(); !works)
        return !output::is_interrupted() &&
               stop(
                   fmt::format("{} was not graded, because this machine cannot run programs: {}", name, works.error()));

    const std::string kept = is_partial() || is_restored ? "" : out.reason_to_keep(position, *graded, options.regrade);
    const auto note = kept.empty() ? out.save(position, *graded, is_partial()) : kept;
    if (!note) return stop(note.error());
    ++graded_count;
    show(is_restored
             ? fmt::format("{}: {} of {} points (already graded)\n", name, graded->points(), graded->points_max())
             : exercise::progress_text(task, *graded));
    if (!note->empty()) {
      grade_note(fmt::format("{}: {}", name, *note));
      ++(kept.empty() ? changed_count : kept_count);
    }
    if (task.challenge && submissions.size() == 1 && may_be_class(*graded))
      grade_note(
          fmt::format("a folder is one submission; if it holds a class, write {}/*", experiment::shell_word(name)));
    if (kept.empty() && sandbox != nullptr && !shrink(position, *graded)) return false;
    if (kept.empty()) reporter.add(*graded);
    show(exercise::watch_text(*graded) + "\n");
    grades.push_back(exercise::grade_json(*graded));
    grades.back()["submission_digest"] = exercise::submission_digest(graded->unpacked);
    grades.back()["recorded"] = kept.empty() && !is_partial();
    for (const exercise::StageGrade& stage : graded->stages) code = worse(code, exit_code(stage.verdict));
    return true;
  }

  bool shrink(std::size_t position, exercise::Grade& graded) {
    for (exercise::StageGrade& one : graded.stages) {
      if (options.no_shrink || !one.can_shrink) continue;
      show(fmt::format("  Shrinking the failure of {} (--no-shrink skips this)\n", one.stage->id));
      exercise::shrink_failure(one, graded.unpacked, *sandbox, settings);
      if (output::is_interrupted()) return false;
      if (const auto saved = out.save(position, graded, is_partial()); !saved) return stop(saved.error());
    }
    return true;
  }

  ExitCode run(const std::optional<exercise::Worksheet>& worksheet) {
    bool is_complete = true;
    for (std::size_t i = 0; is_complete && i < submissions.size(); ++i) is_complete = grade(i);
    std::vector<std::string> files{"grades.csv"}, notes;
    if (!is_partial()) notes = out.mixed_revisions();
    if (submissions.size() > 1 && changed_count + kept_count > 0)
      notes.push_back(fmt::format("recorded grades that changed: {}; that were kept against a new result: {}",
                                  changed_count, kept_count));
    if (!is_complete && !is_partial())
      notes.push_back(fmt::format("stopped with {} of {} submissions graded and saved; repeat the command to resume",
                                  graded_count, submissions.size()));
    const auto record = [&](const tl::expected<std::vector<std::string>, std::string>& written) {
      if (written) files.insert(files.end(), written->begin(), written->end());
      return written ? !output::is_interrupted() : stop(written.error());
    };
    if (is_complete && !is_partial())
      is_complete = record(out.write_platform_files(worksheet, notes)) && record(reporter.write(notes));
    for (const std::string& note : notes) grade_note(note);
    if (!is_complete) return code;
    nlohmann::ordered_json all{{"exercise", task.name}, {"folder", out.path().string()}, {"submissions", grades}};
    for (const auto& [column, cell] : out.revision()) all[column] = cell;
    if (options.json) print_json(all);
    if (is_partial())
      show("No grade was recorded, because --stage was given.\n");
    else if (kept_count < graded_count)
      show(fmt::format("Wrote {} and results.json to {}.\n", fmt::join(files, ", "), out.path().string()));
    return code;
  }
};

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

ExitCode grade_command(const GradeOptions& options) {
  namespace fs = std::filesystem;
  auto read = exercise::read_exercise(options.exercise);
  if (!read) return refuse_text(read.error());
  const auto revision = exercise::revision_of(*read);
  if (!revision) return refuse("grade", revision.error());
  complain_text(read->warnings);
  note_frozen_state(*read, *revision);
  if (const auto chosen = choose_stages(*read, options.stages); !chosen) return refuse("grade", chosen.error());
  std::optional<exercise::Worksheet> worksheet;
  if (!options.worksheet.empty()) {
    auto given = exercise::read_worksheet(options.worksheet);
    if (!given) return refuse("grade", "--worksheet: " + given.error());
    worksheet = *std::move(given);
  }
  std::vector<std::string> notes;
  const auto lessons = read_lesson_inputs(options, notes);
  if (!lessons) return refuse_text(lessons.error());
  std::ranges::for_each(notes, grade_note);
  const auto is_missing = [](const std::string& path) {
    std::error_code error;
    return !fs::exists(fs::symlink_status(path, error));
  };
  if (std::ranges::all_of(options.submissions, is_missing))
    return refuse("grade", fmt::format("no such file or folder: {}", options.submissions.front()));
  std::optional<exercise::Sandbox> sandbox;
  if (!read->challenge) {
    auto made = exercise::Sandbox::create(!options.no_sandbox);
    if (!made) return refuse_text(fmt::format("orrery grade: {}\n", made.error()));
    if (!made->note().empty()) complain_text(fmt::format("orrery grade: note: {}\n", made->note()));
    sandbox.emplace(*std::move(made));
  }

  const exercise::Submissions all = exercise::find_submissions(options.submissions);
  const std::vector<exercise::Submission>& submissions = all.found;
  for (const std::string& stray : all.strays)
    grade_note("not graded, because its name is that of no student: " + stray);
  for (const std::string& name : all.not_given) grade_note("not graded, because no argument names it: " + name);
  for (const exercise::Submission& one : submissions)
    if (!one.doubt.empty()) grade_note(fmt::format("{}: {}", one.name, one.doubt));
  if (worksheet &&
      std::ranges::count(submissions, std::string(exercise::kMoodle), &exercise::Submission::platform) == 0)
    return refuse("grade", "--worksheet needs submissions from a Moodle download");
  std::vector<std::string> names;
  names.reserve(submissions.size());
  for (const exercise::Submission& submission : submissions) names.push_back(submission.name);
  const exercise::GradeSettings settings{.private_seeds = experiment::read_seeds(options.private_seeds),
                                         .jobs = options.jobs > 0 ? options.jobs : available_processors(),
                                         .is_cancelled = output::is_interrupted};
  const exercise::GradeFolder out(*read, options.folder, names,
                                  {revision->digest, settings.private_seeds, !options.no_sandbox});
  if (const auto checked = out.check(); !checked && options.stages.empty()) return refuse("grade", checked.error());
  const output::DeferredSignals signals;
  const exercise::Sandbox* const box = sandbox ? &*sandbox : nullptr;
  const ExitCode code =
      ClassGrader{options, *read, submissions, box, out, {*read, box, out, *lessons}, settings}.run(worksheet);
  output::raise_deferred_signal();
  return code;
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
