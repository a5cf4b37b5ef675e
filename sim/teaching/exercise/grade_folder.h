// The folder of `orrery grade`: grades.csv, and each submission's results.json and shrunk failures.
//
// Submissions that are graded together get a subfolder each, and keep it. The results of one that is graded alone are
// at the top, where Gradescope reads them, and also in its subfolder if it has one. If they are only at the top, they
// move to a subfolder when the next submission takes their place.
//
// The subfolder `private` has the seeds behind each digest, and a record of each grade (grade_record.h) from which its
// files can be written again. A resumed class does so, which also completes a save that was killed.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "base/output/output_folder.h"
#include "teaching/exercise/assignment_files.h"
#include "teaching/exercise/grade.h"
#include "teaching/exercise/grade_record.h"

namespace orrery::exercise {

inline constexpr const char* kExampleRunsFolder = "class-report-runs";
inline constexpr const char* kAnonymousRunsFolder = "class-report-anonymous-runs";

// What decides a grade, besides the submission and the version of Orrery.
struct Grading {
  std::string exercise_digest;
  std::optional<experiment::Seeds> private_seeds;
  bool is_sandboxed = true;
};

// Errors and notes are one line.
class GradeFolder {
 public:
  // An empty path means results/grades/EXERCISE. The exercise must outlive this.
  GradeFolder(const Exercise& exercise, const std::filesystem::path& path, std::vector<std::string> submissions,
              const Grading& grading);

  const std::filesystem::path& path() const { return path_; }
  const AssignmentFiles& files() const { return files_; }
  // Before the grading: fails if a file of the user's is in the way.
  tl::expected<void, std::string> check() const;
  // The version and the digests of the exercise and the seeds, by their columns.
  const GradeRow& revision() const { return revision_; }
  // Fills in the stages if the same files were graded in the same way before.
  bool restore(std::size_t position, Grade& graded) const;
  // A note if the recorded grade must stay, because this machine may have caused the new result; otherwise empty.
  std::string reason_to_keep(std::size_t position, const Grade& graded, bool accepts_fewer_points) const;
  // Writes the results of the submission at this position, and adds or replaces its row. Sets each `example_file`.
  // Of a grade for only some stages, it writes just the failures. Returns a note if recorded points change.
  tl::expected<std::string, std::string> save(std::size_t position, Grade& graded, bool is_partial) const;
  // A note for each way in which rows of this exercise differ from this grading.
  std::vector<std::string> mixed_revisions() const;
  // The rows of this exercise.
  std::vector<RecordedRow> recorded_rows() const;

 private:
  std::string record_name(std::size_t position, const Grade& graded) const;
  GradeRecord record_of(const GradeRow& row) const;
  std::string update_table(output::OutputFolder& out, std::vector<GradeRow>& rows, GradeRow& row,
                           const Grade& graded) const;
  void vacate_top(output::OutputFolder& out, std::vector<GradeRow>& rows, const GradeRow& successor) const;
  GradeRow row_for(const Grade& graded, const GradeRow& old) const;
  bool is_in_saved_table(std::size_t position, const Grade& graded) const;
  bool is_of_exercise(const GradeRow& row) const;
  std::vector<GradeRow> read_rows() const;
  std::string program_cell(const std::string& submission) const;
  // The submission's row, added if necessary, whose column `results` then names its folder.
  GradeRow& place(std::size_t position, std::vector<GradeRow>& rows) const;

  const Exercise& exercise_;
  AssignmentFiles files_;
  std::filesystem::path path_;
  std::vector<std::string> submissions_, folders_;
  std::string seeds_, runtime_;
  GradeRow revision_;
  // The table as save() has last left it, and the time of that file. Another process can replace the file.
  mutable std::vector<GradeRow> saved_rows_;
  mutable std::optional<std::filesystem::file_time_type> saved_at_;
};

}  // namespace orrery::exercise
