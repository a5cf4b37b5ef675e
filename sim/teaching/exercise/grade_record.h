// The record of one grade, in the subfolder `private`. A resumed grading restores the grade from it, and the class
// report and the feedback files are made from the records of all rows.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "teaching/exercise/grade_table.h"

namespace orrery::exercise {

struct RecordedStage {
  std::string reason = {}, cause = {};  // as in StageGrade
  bool is_private = false;
  std::string run = {};  // its run_id(); empty if no run shows a failure
};

// A part in use, and the text of its spot.
struct Placement {
  std::string part, spot;
};

struct RecordedDesign {
  std::vector<std::string> parts = {};  // as in DesignReport
  std::vector<Placement> placements = {};
  // Of each setting that is written out or may be chosen, by its path below `system`.
  std::map<std::string, std::string> values = {};
  // The design has a forbidden change. `values` then has only the open settings, with whatever the student wrote.
  bool has_unchecked_values = false;
};

// A record of an earlier release has only the reasons and the problems.
struct GradeRecord {
  std::map<std::string, RecordedStage> stages = {};  // by id
  std::vector<challenge::Problem> problems = {};
  std::optional<RecordedDesign> design = {};
  std::optional<Answers> answers = {};
  std::string feedback = {};
  Attachment attachment = {};
  std::filesystem::path file = {};  // that holds it
};

struct RecordedRow {
  GradeRow row;
  GradeRecord record = {};
};

// The submitted design, which must exist. Its tree and its spots have the names that the parts give to new groups. So
// designs can be compared, and show no name that a student chose.
challenge::Design anonymous_design(const challenge::Challenge& challenge, const Unpacked& unpacked);

// `revision` has the columns of GradeFolder::revision().
std::string record_text(const Exercise& exercise, const Grade& graded, const GradeRow& revision);
// Fills in the stages. False, without a change, if the text is damaged or the grade was not final.
bool restore_stages(const Exercise& exercise, const std::string& text, Grade& graded);
// Nothing if the file is missing or damaged, or has another result than the row.
std::optional<GradeRecord> read_record(const std::filesystem::path& file, const GradeRow& row);

// Identifies the run of a stage's example, and reveals nothing about the student. Empty without an example.
std::string run_id(const Grade& graded, const StageGrade& stage, const GradeRow& revision);

// Equal for the rows of one student: the platform and its id, or else the path of the program.
std::string student_identity(const GradeRow& row);
// The last row with points of each student, or else the last row. The order is that of the students' first rows.
std::vector<RecordedRow> one_row_each(std::vector<RecordedRow> rows);

}  // namespace orrery::exercise
