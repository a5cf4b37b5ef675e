#include "teaching/exercise/grade_table.h"

#include <algorithm>
#include <utility>

#include <csv.h>

#include "base/text/safe_text.h"
#include "teaching/exercise/grade_report.h"
#include "teaching/exercise/revision.h"

namespace orrery::exercise {

std::string cell_in(const GradeRow& row, const std::string& column) {
  return row.contains(column) ? row.at(column) : "";
}

std::string csv_line(const std::vector<std::string>& cells) {
  std::string line;
  for (const std::string& cell : cells) line += csv_cell(cell) + ',';
  line.back() = '\n';
  return line;
}

GradeRow grade_row(const Grade& graded) {
  const auto points = [](Verdict verdict, std::int64_t sum) {
    return verdict == Verdict::undecided ? std::string() : std::to_string(sum);
  };
  GradeRow row{{"submission", graded.submission.name},
               {"student", graded.submission.student},
               {"student_id", graded.submission.student_id},
               {"platform", graded.submission.platform},
               {"submission_digest", submission_digest(graded.unpacked)},
               {"note", graded.unpacked.note},
               {"status", status_of(graded)},
               {"points", points(graded.verdict(), graded.points())},
               {"points_max", std::to_string(graded.points_max())}};
  if (const auto& design = graded.design) {
    row["price"] = std::to_string(design->price);
    row["first_failure"] = design->problems_text.substr(0, design->problems_text.find('\n'));
  }
  for (const StageGrade& one : graded.stages) {
    row["stage_" + one.stage->id] = points(one.verdict, one.points());
    if (row["first_failure"].empty() || one.is_packaging_problem)
      row["first_failure"] = one.reason.substr(0, one.reason.find('\n'));
  }
  return row;
}

std::string revision_difference(const GradeRow& row, const GradeRow& other) {
  if (cell_in(row, "orrery_version").empty()) return "an earlier Orrery, which recorded neither stages nor seeds";
  std::string text;
  for (const auto& [column, phrase] : {std::pair{"exercise_digest", "other stages or points"},
                                       {"seeds_digest", "other seeds"},
                                       {"orrery_version", "another version of Orrery"}})
    if (cell_in(row, column) != cell_in(other, column)) text += (text.empty() ? "" : " and ") + std::string(phrase);
  return text;
}

std::vector<GradeRow> read_grade_table(std::string_view csv) {
  using Lines = std::vector<std::vector<std::string>>;
  Lines lines(1);
  const auto on_cell = [](void* cell, std::size_t size, void* into) {
    static_cast<Lines*>(into)->back().emplace_back(static_cast<const char*>(cell), size);
  };
  const auto on_row = [](int, void* into) { static_cast<Lines*>(into)->emplace_back(); };
  csv_parser parser{};
  csv_init(&parser, 0);
  csv_set_space_func(&parser, [](unsigned char) { return 0; });
  csv_parse(&parser, csv.data(), csv.size(), on_cell, on_row, &lines);
  csv_fini(&parser, on_cell, on_row, &lines);
  csv_free(&parser);
  std::vector<GradeRow> rows;
  for (std::size_t line = 1; line + 1 < lines.size(); ++line) {
    GradeRow& row = rows.emplace_back();
    for (std::size_t i = 0; i < std::min(lines[0].size(), lines[line].size()); ++i) row[lines[0][i]] = lines[line][i];
  }
  return rows;
}

std::string grade_table_text(const Exercise& exercise, const std::vector<GradeRow>& rows) {
  std::vector<std::string> columns{"submission", "status", "points", "points_max"};
  for (const Stage& stage : exercise.stages) columns.push_back("stage_" + stage.id);
  columns.insert(columns.end(),
                 {"first_failure", "exercise", "program", "results", "student", "student_id", "note", "platform",
                  "orrery_version", "exercise_digest", "seeds_digest", "submission_digest", "warning"});
  for (const GradeRow& row : rows)
    for (const auto& [column, cell] : row)
      if (!cell.empty() && std::ranges::count(columns, column) == 0) columns.push_back(column);
  std::string csv = csv_line(columns);
  for (const GradeRow& row : rows) {
    std::vector<std::string> cells = columns;
    for (std::string& cell : cells) cell = cell_in(row, cell);
    csv += csv_line(cells);
  }
  return csv;
}

}  // namespace orrery::exercise
