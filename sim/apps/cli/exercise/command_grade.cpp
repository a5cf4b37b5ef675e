#include "apps/cli/exercise/command_grade.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "apps/cli/common/console.h"
#include "apps/cli/exercise/class_reporter.h"
#include "base/input/installation.h"
#include "base/output/interrupt.h"
#include "base/text/safe_text.h"
#include "run/launch.h"
#include "study/experiment/report/report.h"
#include "teaching/exercise/design_file.h"
#include "teaching/exercise/grade_design.h"
#include "teaching/exercise/grade_folder.h"
#include "teaching/exercise/grade_report.h"
#include "teaching/exercise/platform_files.h"
#include "teaching/exercise/revision.h"

namespace orrery::cli {

namespace {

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
      is_complete =
          record(exercise::write_platform_files(out, task.title, worksheet, notes)) && record(reporter.write(notes));
    if (const auto reports = out.files().reports(); is_complete && files.size() > 1 && !reports.empty())
      notes.push_back(fmt::format("the folder also has another assignment, so the reports of this one are in {}",
                                  (out.path() / reports).string()));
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

// Signals are deferred once the grading begins.
ExitCode grade_submissions(const GradeOptions& options, std::optional<output::DeferredSignals>& signals) {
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
  if (lessons->course) read->name_in_course = lessons->course->homework_name(read->title);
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
  signals.emplace();
  const exercise::Sandbox* const box = sandbox ? &*sandbox : nullptr;
  return ClassGrader{options, *read, submissions, box, out, {*read, box, out, *lessons}, settings}.run(worksheet);
}

void withdraw_assignment(const std::string& task, const std::string& folder) {
  const std::string name = exercise::short_name_of_file(exercise::exercise_file(task));
  const auto earlier = exercise::AssignmentFiles(folder, name).withdraw();
  if (!earlier)
    complain(earlier.error(), "grade");
  else if (!earlier->empty())
    grade_note("the recorded grades stay, but the reports of the previous grading are now in " + earlier->string());
}

}  // namespace

void withdraw_grade_reports(const Command& command, const Words&) {
  if (command.has("exercise") && !command.has("--stage"))
    withdraw_assignment(command.first_given("exercise"), command.first_given("--out"));
}

ExitCode grade_command(const GradeOptions& options) {
  std::optional<output::DeferredSignals> signals;
  const ExitCode code = grade_submissions(options, signals);
  if ((code == ExitCode::bad_input || output::is_interrupted()) && options.stages.empty())
    withdraw_assignment(options.exercise, options.folder);
  output::raise_deferred_signal();
  return code;
}

}  // namespace orrery::cli
