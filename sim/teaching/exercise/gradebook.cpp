// The forms follow Moodle's mod/assign/gradingtable.php and feedback/offline/importgradeslib.php, and Canvas's
// lib/gradebook_importer.rb.
#include "teaching/exercise/gradebook.h"

#include <algorithm>
#include <regex>
#include <set>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/ascii.h"

namespace orrery::exercise {

namespace {

using Cells = std::vector<std::string>;

// Moodle skips a row if its own record is newer than "Last modified (grade)". Feedback files create a record that has
// the time of the submission, so "-" or a translated date would skip everyone who has feedback. With the date of the
// grade, Moodle takes each new grade and keeps what a teacher has adjusted since.
constexpr std::string_view kMoodleOverride =
    "unless you select \"Allow updating records that have been modified more recently in Moodle than in the "
    "spreadsheet\" in the upload form";

// Without the characters that Moodle drops or replaces in the name of a folder.
std::string comparable_name(const std::string& name) {
  static const std::regex kDropped(R"(amp;|[&<>"`|':\\/_ ])");
  return std::regex_replace(name, kDropped, "");
}

// Compares the ids in the identifier's column, and the names in any other.
bool is_submission_of(const GradeRow& row, const Cells& student, const Worksheet& sheet, std::size_t column) {
  if (column == sheet.identifier_column) return participant_id(student[column]) == cell_in(row, "student_id");
  const std::string name = comparable_name(cell_in(row, "student"));
  return !name.empty() && comparable_name(student[column]) == name;
}

// The id of a group can equal that of a participant, so one column matches all submissions to their students.
std::size_t matching_column(const Worksheet& sheet, const std::vector<GradeRow>& rows) {
  const auto student_of = [&](const GradeRow& row, std::size_t column) {
    return std::ranges::find_if(sheet.students,
                                [&](const Cells& student) { return is_submission_of(row, student, sheet, column); });
  };
  const auto none = sheet.students.end();
  std::size_t best = sheet.identifier_column;
  auto most = std::ranges::count_if(rows, [&](const GradeRow& row) { return student_of(row, best) != none; });
  for (const std::size_t column : sheet.possible_group_columns) {
    std::set<std::string> names;
    for (const Cells& student : sheet.students) names.insert(comparable_name(student[column]));
    names.erase("");
    int listed = 0, agreeing = 0, disagreeing = 0;
    for (const GradeRow& row : rows) {
      if (!names.contains(comparable_name(cell_in(row, "student")))) continue;
      ++listed;
      if (const auto student = student_of(row, sheet.identifier_column); student != none)
        ++(is_submission_of(row, *student, sheet, column) ? agreeing : disagreeing);
    }
    // Names that agree with the ids are the students' own, and two students can share one.
    const bool holds_groups =
        std::ranges::count(sheet.likely_group_columns, column) > 0 || agreeing == 0 || disagreeing > 0;
    if (!holds_groups || listed == 0 || listed < most) continue;
    best = column;
    most = listed;
  }
  return best;
}

void leave_out(Gradebook& book, const std::string& name, std::string_view reason) {
  book.notes.push_back(fmt::format("left out {}: {}", name, reason));
}

// The platform's rows that have points. A student who is in several downloads gets the last such row.
std::vector<GradeRow> graded_rows(const std::vector<GradeRow>& rows, std::string_view platform, Gradebook& book) {
  std::vector<GradeRow> graded;
  if (std::ranges::none_of(rows, [&](const GradeRow& row) { return cell_in(row, "platform") == platform; })) return {};
  const auto identity = [](const GradeRow& row) {
    return cell_in(row, cell_in(row, "student_id").empty() ? "student" : "student_id");
  };
  for (GradeRow row : rows) {
    const auto earlier = std::ranges::find(graded, identity(row), identity);
    if (row["platform"] != platform) {
      leave_out(book, row["submission"], "it is not from a download of this platform");
    } else if (row["points"].empty()) {
      leave_out(book, row["submission"], fmt::format("it has no grade ({})", row["status"]));
    } else if (earlier == graded.end()) {
      graded.push_back(row);
    } else {
      if (cell_in(*earlier, "points") != row["points"])
        leave_out(book, cell_in(*earlier, "submission"), "the student has a later row, " + row["submission"]);
      *earlier = row;
    }
  }
  return graded;
}

// An import replaces the whole comment, so the new one includes what the worksheet has.
std::string comment_for(const GradeRow& row, const Comments& comments, const std::string& present) {
  const auto found = comments.find(cell_in(row, "program"));
  std::string added = found == comments.end() ? "" : found->second;
  if (present.empty()) return added;
  if (present.starts_with('<') && present.find(added) != std::string::npos) return present;
  return fmt::format("<div>{}</div>{}", present, added);
}

// `comments` has a cell for each student of the sheet.
std::string commented_csv(Worksheet sheet, const std::string& heading, const Cells& comments) {
  sheet.headings.push_back(heading);
  for (std::size_t i = 0; i < comments.size(); ++i) sheet.students[i].push_back(comments[i]);
  return sheet.csv();
}

void fill_worksheet(const Worksheet& sheet, const std::vector<GradeRow>& rows, const Comments& comments,
                    Gradebook& book) {
  const std::size_t column = matching_column(sheet, rows);
  if (column != sheet.identifier_column)
    book.notes.push_back("submissions are matched by the column " + in_quotes(sheet.headings[column]));
  for (const GradeRow& row : rows)
    if (std::ranges::none_of(sheet.students,
                             [&](const Cells& one) { return is_submission_of(row, one, sheet, column); }))
      leave_out(book, cell_in(row, "submission"), "it is not in the worksheet");
  const auto uploaded = [&](const Cells& all) {
    Cells cells;
    for (const std::size_t at : sheet.upload_columns) cells.push_back(all[at]);
    return cells;
  };
  Worksheet filled{uploaded(sheet.headings)};
  Cells comment_cells;
  bool is_scaled = false;
  for (Cells student : sheet.students) {
    const auto is_own = [&](const GradeRow& row) { return is_submission_of(row, student, sheet, column); };
    if (const auto count = std::ranges::count_if(rows, is_own); count != 1) {
      const std::string &identifier = student[sheet.identifier_column], &name = student[sheet.name_column];
      leave_out(book, name == identifier ? name : fmt::format("{} ({})", identifier, name),
                count == 0 ? "no graded submission" : "several groups have the name of this student's group");
      continue;
    }
    const GradeRow& row = *std::ranges::find_if(rows, is_own);
    const double points_max = std::max(number_in(cell_in(row, "points_max")), 1.0);
    is_scaled = is_scaled || points_max != sheet.grade_max;
    student[sheet.grade_column] =
        fmt::format("{:.2f}", number_in(cell_in(row, "points")) * sheet.grade_max / points_max);
    for (const std::size_t at : sheet.date_columns) student[at] = cell_in(row, kDateColumn);
    filled.students.push_back(uploaded(student));
    if (sheet.comment_column) comment_cells.push_back(comment_for(row, comments, student[*sheet.comment_column]));
  }
  if (is_scaled) book.notes.push_back(fmt::format("points are scaled to the maximum grade of {}", sheet.grade_max));
  if (filled.students.empty()) return;
  book.notes.push_back(fmt::format(
      "Moodle skips each grade that was changed there since this result and the worksheet, {}", kMoodleOverride));
  book.csv = filled.csv();
  if (sheet.comment_column)
    book.commented_csv = commented_csv(filled, sheet.headings[*sheet.comment_column], comment_cells);
}

}  // namespace

Gradebook moodle_gradebook(const std::vector<GradeRow>& rows, const std::optional<Worksheet>& worksheet,
                           const Comments& comments) {
  Gradebook book;
  std::vector<GradeRow> graded = graded_rows(rows, kMoodle, book);
  if (worksheet) {
    fill_worksheet(*worksheet, graded, comments, book);
    return book;
  }
  Worksheet sheet{{"Identifier", "Full name", "Grade", "Maximum Grade", "Last modified (grade)"}};
  Cells comment_cells;
  for (GradeRow& row : graded) {
    if (row["student_id"].empty()) {
      leave_out(book, row["submission"], "a group needs --worksheet");
      continue;
    }
    sheet.students.push_back(
        {"Participant " + row["student_id"], row["student"], row["points"], row["points_max"], row[kDateColumn]});
    comment_cells.push_back(comment_for(row, comments, ""));
  }
  if (sheet.students.empty()) return book;
  book.notes.emplace_back("for groups, another maximum grade or a Moodle that is not in English, add --worksheet");
  book.notes.push_back(
      fmt::format("Moodle skips each grade that was changed there since this result, {}", kMoodleOverride));
  book.csv = sheet.csv();
  book.commented_csv = commented_csv(sheet, "Feedback comments", comment_cells);
  return book;
}

Gradebook canvas_gradebook(const std::vector<GradeRow>& rows, const std::string& title) {
  Gradebook book;
  for (GradeRow& row : graded_rows(rows, kCanvas, book)) {
    if (!std::ranges::all_of(row["student_id"], ascii::is_digit)) {
      leave_out(book, row["submission"], "Canvas imports no anonymous grades");
      continue;
    }
    if (book.csv.empty())
      book.csv = csv_line({"Student", "ID", "SIS User ID", "SIS Login ID", "Section", title}) +
                 csv_line({"Points Possible", "", "", "", "", row["points_max"]});
    book.csv += csv_line({row["student"], row["student_id"], "", "", "", row["points"]});
  }
  return book;
}

}  // namespace orrery::exercise
