#include "teaching/exercise/grade_folder.h"

#include <algorithm>
#include <cctype>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "base/input/installation.h"
#include "base/output/digest.h"
#include "base/text/safe_text.h"
#include "parts/kit/program_binding.h"
#include "study/fuzz/example_file.h"
#include "teaching/exercise/feedback.h"
#include "teaching/exercise/grade_report.h"
#include "teaching/exercise/revision.h"

namespace orrery::exercise {

namespace fs = std::filesystem;

namespace {

// A commit installs files in the order of their names, so a row is in this one before it leaves the table.
constexpr const char* kEarlierGradesFile = "earlier-grades.csv";
constexpr const char* kFailuresFolder = "failures";
// In the column `results`: the top of the folder. A subfolder is "./NAME".
constexpr std::string_view kTopFolder = ".";

bool resembles_grades(std::string_view content) {
  return content.starts_with("submission,status,points,points_max,stage_") || content.starts_with("# orrery run ") ||
         (content.starts_with("{\n  \"score\": ") && content.find("\"stdout_visibility\"") != std::string_view::npos);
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
    for (const std::string_view ending : {"/solution.py", ".py", "/design.yaml", ".yaml", ".zip", "/"})
      if (name.ends_with(ending)) name.erase(name.size() - ending.size());
    name = name.empty() ? "submission" : terminal_text(name.substr(0, 100));
    name.resize(std::min<std::size_t>(name.size(), 240));
    std::ranges::replace_if(name, [](unsigned char c) { return c < 0x80 && std::isalnum(c) == 0 && c != '_'; }, '-');
    while (std::ranges::count(names, name) > 0) name += fmt::format("-{}", names.size() + 1);
    names.push_back(name);
  }
  return names;
}

// The subfolder that a cell names; empty if it names none, or a path that leads elsewhere.
std::string subfolder_in(const std::string& cell) {
  return cell.starts_with("./") && cell.find_first_of("./", 2) == std::string::npos ? cell.substr(2) : "";
}

// `wanted`, with a number if a row or Orrery has that subfolder. The result is a cell.
std::string unused_subfolder(const std::string& wanted, const std::vector<GradeRow>& rows) {
  std::set<std::string> taken{kFailuresFolder, kPrivateFolder, kEarlierFolder, kExampleRunsFolder,
                              kAnonymousRunsFolder};
  for (const GradeRow& row : rows) taken.insert(subfolder_in(cell_in(row, "results")));
  std::string name = wanted;
  for (int number = 2; taken.contains(name); ++number) name = fmt::format("{}-{}", wanted, number);
  return "./" + name;
}

// "ID.yaml" or "ID-2.yaml". The folder may also hold what `orrery fuzz` found.
bool is_failure_of(std::string_view stage, std::string_view name) {
  const std::size_t end = name.find_first_not_of("-0123456789", stage.size());
  return name.starts_with(stage) && end != std::string_view::npos && name.substr(end) == ".yaml";
}

bool is_submission_result(const fs::path& name) {
  return name.filename() == kGradescopeFile || name.parent_path().filename() == kFailuresFolder;
}

std::string points_text(const GradeRow& row) {
  const std::string points = cell_in(row, "points");
  return points.empty() ? "no total" : fmt::format("{}/{}", points, cell_in(row, "points_max"));
}

// A folder keeps the digest that it has for these seeds, so another user or machine can continue it.
std::string private_seeds_digest(const fs::path& folder, const std::string& seeds) {
  std::error_code error;
  for (fs::directory_iterator at(folder / kPrivateFolder, error), end; at != end; at.increment(error))
    if (at->path().extension() == ".seeds" && output::file_content(at->path()) == seeds) return at->path().stem();
  return keyed_digest(seeds);
}

std::string runtime_of(const Exercise& exercise, bool is_sandboxed) {
  if (exercise.challenge) return {};
  return fmt::format("{} {}", is_sandboxed, python_interpreter().value_or(fs::path()).string());
}

// `row` has at least the program, the digests and the version.
std::string record_file(const GradeRow& row, const std::string& runtime) {
  std::string key = cell_in(row, "program") + cell_in(row, "submission_digest") + runtime;
  for (const char* column : {"exercise_digest", "orrery_version", "seeds_digest"}) key += cell_in(row, column);
  return fmt::format("{}/{}.json", kPrivateFolder, short_digest(key));
}

}  // namespace

GradeFolder::GradeFolder(const Exercise& exercise, const fs::path& path, std::vector<std::string> submissions,
                         const Grading& grading)
    : exercise_(exercise),
      files_(path, short_name(exercise)),
      path_(files_.folder()),
      submissions_(std::move(submissions)),
      folders_(result_folders(submissions_)),
      runtime_(runtime_of(exercise, grading.is_sandboxed)) {
  for (const Stage& stage : exercise.stages)
    seeds_ += fmt::format("stage {}: {}\n", stage.id, experiment::seeds_text(stage.seeds));
  if (grading.private_seeds) seeds_ += fmt::format("private: {}\n", experiment::seeds_text(*grading.private_seeds));
  revision_ = {{"orrery_version", std::string(program_version())},
               {"exercise_digest", grading.exercise_digest},
               {"seeds_digest", grading.private_seeds ? private_seeds_digest(path_, seeds_) : short_digest(seeds_)}};
}

std::string GradeFolder::record_name(std::size_t position, const Grade& graded) const {
  GradeRow row = revision_;
  row["program"] = program_cell(submissions_[position]);
  row["submission_digest"] = submission_digest(graded.unpacked);
  return record_file(row, runtime_);
}

// Relative to the table, so that neither the spelling nor the working directory matters.
std::string GradeFolder::program_cell(const std::string& submission) const {
  std::error_code error;
  const fs::path program = fs::absolute(
      fs::is_directory(submission, error) ? fs::path(submission) / exercise_.parts.front().file : fs::path(submission));
  // A symbolic link to another submission is a submission of its own.
  return (fs::weakly_canonical(program.parent_path(), error) / program.filename())
      .lexically_proximate(fs::weakly_canonical(fs::absolute(path_), error));
}

// A table of version 0.2.0 lacks the last three columns, and holds the submissions of one command.
std::vector<GradeRow> GradeFolder::read_rows() const {
  std::vector<GradeRow> rows = read_grade_table(output::file_content(path_ / kGradesFile).value_or(""));
  if (rows.empty() || rows.front().contains("program")) return rows;
  std::vector<std::string> submissions;
  submissions.reserve(rows.size());
  for (GradeRow& row : rows) submissions.push_back(row["submission"]);
  const std::vector<std::string> folders = result_folders(submissions);
  for (std::size_t i = 0; i < rows.size(); ++i)
    rows[i].insert({{"exercise", files_.name()},
                    {"program", program_cell(submissions[i])},
                    {"results", rows.size() == 1 ? std::string(kTopFolder) : "./" + folders[i]}});
  return rows;
}

// Cells are compared as they are written, because writing may have escaped them.
bool GradeFolder::is_of_exercise(const GradeRow& row) const {
  return csv_cell(cell_in(row, "exercise")) == csv_cell(files_.name());
}

GradeRow& GradeFolder::place(std::size_t position, std::vector<GradeRow>& rows) const {
  const std::string program = program_cell(submissions_[position]);
  const auto own = std::ranges::find_if(rows, [&](const GradeRow& row) {
    return is_of_exercise(row) && csv_cell(cell_in(row, "program")) == csv_cell(program);
  });
  GradeRow& row =
      own != rows.end() ? *own : rows.emplace_back(GradeRow{{"exercise", files_.name()}, {"program", program}});
  if (subfolder_in(row["results"]).empty())
    row["results"] = submissions_.size() == 1 ? std::string(kTopFolder) : unused_subfolder(folders_[position], rows);
  return row;
}

void GradeFolder::vacate_top(output::OutputFolder& out, std::vector<GradeRow>& rows, const GradeRow& successor) const {
  const auto top = std::ranges::find_if(
      rows, [&](const GradeRow& row) { return &row != &successor && cell_in(row, "results") == kTopFolder; });
  if (top == rows.end()) return;
  const auto is_its_failure = [row = *top](std::string_view name) {
    constexpr std::string_view kPrefix = "stage_";
    return std::ranges::any_of(row, [&](const auto& cell) {
      return cell.first.starts_with(kPrefix) && is_failure_of(cell.first.substr(kPrefix.size()), name);
    });
  };
  const std::string cell = unused_subfolder(result_folders({(*top)["submission"], submissions_.front()}).front(), rows);
  const fs::path folder = subfolder_in(cell);
  std::error_code error;
  const bool has_results = fs::exists(path_ / kGradescopeFile, error);
  (*top)["results"] = has_results ? cell : "";
  if (has_results) out.copy(folder / kGradescopeFile, path_ / kGradescopeFile);
  // A failure's input files are in `data`.
  for (fs::recursive_directory_iterator at(path_ / kFailuresFolder, error), end; at != end; at.increment(error))
    if (const std::string name = at->path().filename();
        at.depth() > 0 ? !name.starts_with('.') && at->is_regular_file(error) : is_its_failure(name))
      out.copy(folder / at->path().lexically_relative(path_), at->path());
  out.remove(kFailuresFolder, is_its_failure);
}

tl::expected<void, std::string> GradeFolder::check() const {
  std::vector<GradeRow> rows = read_rows();
  std::vector<std::string> names{kGradesFile, kEarlierGradesFile};
  if (submissions_.size() == 1) names.emplace_back(kGradescopeFile);
  for (std::size_t i = 0; i < submissions_.size(); ++i)
    names.push_back(fs::path(subfolder_in(place(i, rows)["results"])) / kGradescopeFile);
  return output::OutputFolder(path_, {.resembles = resembles_grades}).check(names);
}

bool GradeFolder::restore(std::size_t position, Grade& graded) const {
  const auto text = output::file_content(path_ / record_name(position, graded));
  return text && restore_stages(exercise_, *text, graded);
}

std::string GradeFolder::reason_to_keep(std::size_t position, const Grade& graded, bool accepts_fewer_points) const {
  std::vector<GradeRow> rows = read_rows();
  const GradeRow& row = place(position, rows);
  if (cell_in(row, "points").empty()) return {};
  const std::string stays = fmt::format("the recorded grade of {} stays, because ", points_text(row));
  if (graded.unpacked.is_unreadable) return stays + "the submission could not be read";
  if (graded.is_packaging_problem()) return {};
  if (graded.verdict() == Verdict::undecided) return stays + "a run did not finish";
  // Runs are deterministic, but a slow or failing machine can take a program beyond its limits.
  Grade recorded{graded.submission, graded.unpacked};
  if (accepts_fewer_points || !restore(position, recorded) || recorded.points() <= graded.points()) return {};
  return stays + "the same files had more points at the same stages and seeds; --regrade replaces it";
}

GradeRow GradeFolder::row_for(const Grade& graded, const GradeRow& old) const {
  GradeRow row = grade_row(graded);
  row.insert(revision_.begin(), revision_.end());
  for (const char* column : {"exercise", "program", "results"}) row[column] = cell_in(old, column);
  return row;
}

// A resumed class repeats most of its rows. Rewriting the table for each would take quadratic time.
bool GradeFolder::is_in_saved_table(std::size_t position, const Grade& graded) const {
  if (std::error_code error; saved_at_ != fs::last_write_time(path_ / kGradesFile, error)) return false;
  const GradeRow& row = place(position, saved_rows_);
  return grade_table_text(exercise_, {row}) == grade_table_text(exercise_, {row_for(graded, row)});
}

std::string GradeFolder::update_table(output::OutputFolder& out, std::vector<GradeRow>& rows, GradeRow& row,
                                      const Grade& graded) const {
  GradeRow old = std::exchange(row, row_for(graded, row));
  for (GradeRow& any : rows) {
    if (!is_of_exercise(any)) continue;
    const std::string difference = revision_difference(any, revision_);
    any["warning"] = difference.empty() ? "" : "unlike the latest row, graded with " + difference;
  }
  files_.record_first(out);
  out.add(kGradesFile, grade_table_text(exercise_, rows));
  out.add(fmt::format("{}/{}.seeds", kPrivateFolder, row["seeds_digest"]), seeds_);
  const bool has_changed = points_text(old) != points_text(row);
  if (has_changed) files_.remove_reports(out);
  const bool is_repeated = !has_changed && old["status"] == row["status"] &&
                           old["submission_digest"] == row["submission_digest"] &&
                           revision_difference(old, row).empty();
  const bool replaces_grade = !old["status"].empty() && !is_repeated;
  files_.keep_earlier(out, replaces_grade ? is_submission_result : nullptr);
  if (!replaces_grade) return {};
  std::vector<GradeRow> earlier = read_grade_table(output::file_content(path_ / kEarlierGradesFile).value_or(""));
  old["warning"] = old["results"] = "";
  earlier.push_back(old);
  out.add(kEarlierGradesFile, grade_table_text(exercise_, earlier));
  if (!has_changed) return {};
  return fmt::format("the grade changed from {} to {}; {} has the old row", points_text(old), points_text(row),
                     kEarlierGradesFile);
}

tl::expected<std::string, std::string> GradeFolder::save(std::size_t position, Grade& graded, bool is_partial) const {
  output::OutputFolder out(path_, {.resembles = resembles_grades});
  out.lock();
  const bool is_in_table = is_in_saved_table(position, graded);
  if (!is_in_table) saved_rows_ = read_rows();
  saved_at_.reset();
  std::vector<GradeRow>& rows = saved_rows_;
  GradeRow& row = place(position, rows);
  if (!is_partial && submissions_.size() == 1) vacate_top(out, rows, row);
  std::string note = is_partial || is_in_table ? "" : update_table(out, rows, row, graded);

  std::set<fs::path> folders{subfolder_in(row["results"])};
  if (submissions_.size() == 1) folders.emplace();
  const auto remove_failures = [&](const fs::path& folder) {
    out.remove(folder / kFailuresFolder, [this](std::string_view name) {
      return std::ranges::any_of(exercise_.stages, [&](const Stage& stage) { return is_failure_of(stage.id, name); });
    });
  };
  for (const fs::path& folder : folders) {
    if (!is_partial) out.add(folder / kGradescopeFile, gradescope_json(exercise_, graded));
    remove_failures(folder);
    for (StageGrade& one : graded.stages) {
      if (!one.example) continue;
      const auto file = fuzz::add_example(out, folder / kFailuresFolder / (one.stage->id + ".yaml"), *one.example, {});
      if (!file) return tl::unexpected(file.error());
      one.example_file = *file;
    }
  }
  if (!is_partial) {
    const std::string name = record_name(position, graded), record = record_text(exercise_, graded, revision_);
    if (!is_in_table || output::file_content(path_ / name) != record) out.add(name, record);
  }
  // The command that plays a failure needs the files. The digest keeps those of different attempts apart.
  if (Unpacked& unpacked = graded.unpacked;
      !unpacked.is_in_place && std::ranges::count(graded.stages, Verdict::failed, &StageGrade::verdict) > 0) {
    const fs::path folder = *folders.rbegin() / kUnpackedFolder / submission_digest(unpacked);
    for (const auto& [name, content] : unpacked.files) out.add(folder / name, content);
    unpacked.home = path_ / folder;
  }
  // What is at the top is then a copy from a regrading, which may be out of date.
  if (!is_partial && !folders.contains({}) &&
      std::ranges::none_of(rows, [](GradeRow& any) { return any["results"] == kTopFolder; })) {
    out.remove({}, [](std::string_view name) { return name == kGradescopeFile; });
    remove_failures({});
  }
  return out.commit().map([&] {
    if (std::error_code error; !is_partial) saved_at_ = fs::last_write_time(path_ / kGradesFile, error);
    return note;
  });
}

std::vector<std::string> GradeFolder::mixed_revisions() const {
  std::vector<GradeRow> rows = read_rows();
  std::erase_if(rows, [this](const GradeRow& row) { return !is_of_exercise(row); });
  std::map<std::string, int> counts;
  for (const GradeRow& row : rows) ++counts[revision_difference(row, revision_)];
  std::vector<std::string> notes;
  for (const auto& [difference, count] : counts)
    if (!difference.empty())
      notes.push_back(fmt::format("{} of {} rows in {} {} graded with {}", count, rows.size(), kGradesFile,
                                  count == 1 ? "was" : "were", difference));
  return notes;
}

GradeRecord GradeFolder::record_of(const GradeRow& row) const {
  std::optional<GradeRecord> found;
  for (const std::string& runtime : {runtime_, runtime_of(exercise_, true), runtime_of(exercise_, false)})
    if (!found) found = read_record(path_ / record_file(row, runtime), row);
  GradeRecord record = std::move(found).value_or(GradeRecord());
  // An earlier release recorded no feedback, but wrote the results that it is made from.
  const std::string results = cell_in(row, "results"), folder = subfolder_in(results);
  if (record.feedback.empty() && (results == kTopFolder || !folder.empty()))
    record.feedback = feedback_text(output::file_content(path_ / folder / kGradescopeFile).value_or(""));
  return record;
}

std::vector<RecordedRow> GradeFolder::recorded_rows() const {
  std::vector<RecordedRow> rows;
  for (const GradeRow& row : read_rows())
    if (is_of_exercise(row)) rows.push_back({row, record_of(row)});
  return rows;
}

}  // namespace orrery::exercise
