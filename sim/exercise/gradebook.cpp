// The forms follow Moodle's mod/assign/gradingtable.php and feedback/offline/importgradeslib.php, and Canvas's
// lib/gradebook_importer.rb.
#include "exercise/gradebook.h"

#include <algorithm>
#include <numeric>
#include <regex>

#include <fmt/format.h>

#include "input/table.h"
#include "output/digest.h"
#include "text/ascii.h"

namespace orrery::exercise {

namespace {

using Cells = std::vector<std::string>;

// With a decimal point or comma; 0 for any other text.
double number_in(std::string cell) {
  std::ranges::replace(cell, ',', '.');
  return read_number(cell).value_or(0);
}

// "12" for "Participant 12".
std::string participant_id(const std::string& cell) { return cell.substr(cell.find_last_not_of("0123456789") + 1); }

// Without the characters that Moodle drops or replaces in the name of a folder.
std::string comparable_name(const std::string& name) {
  static const std::regex kDropped(R"(amp;|[&<>"`|':\\/_ ])");
  return std::regex_replace(name, kDropped, "");
}

// The group precedes the grade, unless the marker is between them. The name and the status come earlier.
bool is_group_of(const GradeRow& row, const Cells& student, std::size_t grade_column) {
  const std::string group = comparable_name(cell_in(row, "student"));
  for (std::size_t column = std::max<std::size_t>(grade_column, 4) - 2; column < grade_column; ++column)
    if (!group.empty() && comparable_name(student[column]) == group) return true;
  return false;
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

void fill_worksheet(const Worksheet& sheet, const std::vector<GradeRow>& rows, Gradebook& book) {
  const auto matches = [&](const GradeRow& row, const Cells& student, bool by_group) {
    return by_group ? is_group_of(row, student, sheet.grade_column)
                    : participant_id(student.front()) == cell_in(row, "student_id");
  };
  const auto is_listed = [&](const GradeRow& row, bool by_group) {
    return std::ranges::any_of(sheet.students, [&](const Cells& student) { return matches(row, student, by_group); });
  };
  // The id of a group can equal that of a participant, so all rows are matched in the same way.
  const bool by_group = std::ranges::count_if(rows, [&](const GradeRow& row) { return is_listed(row, true); }) >=
                        std::ranges::count_if(rows, [&](const GradeRow& row) { return is_listed(row, false); });
  for (const GradeRow& row : rows)
    if (!is_listed(row, by_group)) leave_out(book, cell_in(row, "submission"), "it is not in the worksheet");
  Worksheet filled{sheet.headings};
  bool is_scaled = false;
  for (Cells student : sheet.students) {
    const auto is_own = [&](const GradeRow& row) { return matches(row, student, by_group); };
    if (const auto count = std::ranges::count_if(rows, is_own); count != 1) {
      leave_out(book, fmt::format("{} ({})", student[0], student[1]),
                count == 0 ? "no graded submission" : "several groups have the name of this student's group");
      continue;
    }
    const GradeRow& row = *std::ranges::find_if(rows, is_own);
    const double points_max = std::max(number_in(cell_in(row, "points_max")), 1.0);
    is_scaled = is_scaled || points_max != sheet.grade_max;
    student[sheet.grade_column] =
        fmt::format("{:.2f}", number_in(cell_in(row, "points")) * sheet.grade_max / points_max);
    filled.students.push_back(student);
  }
  if (is_scaled) book.notes.push_back(fmt::format("points are scaled to the maximum grade of {}", sheet.grade_max));
  if (!filled.students.empty()) book.csv = filled.csv();
}

}  // namespace

std::string Worksheet::csv() const {
  std::string text = csv_line(headings);
  for (const Cells& student : students) text += csv_line(student);
  return text;
}

// Moodle translates the headings, so columns are recognised by their cells.
tl::expected<Worksheet, std::string> read_worksheet(const std::string& path) {
  const auto bytes = output::file_content(path);
  if (!bytes) return tl::unexpected(fmt::format("cannot read {}", path));
  const auto table = Table::open(path, *bytes, [](const ColumnHeading& heading) { return !heading.words.empty(); });
  if (!table) return tl::unexpected(table.error().text);
  std::vector<std::size_t> positions(table->headings().size());
  std::iota(positions.begin(), positions.end(), 0);
  const auto columns = table->read(positions);
  if (!columns) return tl::unexpected(columns.error().text);
  const auto refuse = [&](int line, std::string_view problem) {
    return tl::unexpected(
        fmt::format("{}:{}: {}; expected the grading worksheet as Moodle wrote it", path, line, problem));
  };
  if (columns->empty() || columns->front().cells.empty()) return refuse(table->header_line(), "there are no students");
  const Cells& identifiers = columns->front().cells;
  for (std::size_t i = 0; i < identifiers.size(); ++i)
    if (const std::string id = participant_id(identifiers[i]); id.empty() || id == identifiers[i])
      return refuse(columns->front().lines[i], in_quotes(identifiers[i]) + " is no identifier like 'Participant 12'");

  Worksheet sheet{{}, std::vector<Cells>(identifiers.size())};
  // The grade precedes the maximum, which is the same for everyone and is followed by words.
  const auto is_grade = [](const std::string& cell) { return cell.find_first_not_of("0123456789.,") == cell.npos; };
  for (std::size_t at = 2; at + 1 < columns->size(); ++at) {
    const Cells& cells = (*columns)[at].cells;
    const std::string& next = (*columns)[at + 1].cells.front();
    const double first = number_in(cells.front());
    if (first > 0 && std::ranges::count(cells, first, number_in) == std::ssize(cells) &&
        std::ranges::all_of((*columns)[at - 1].cells, is_grade) && !is_grade(next)) {
      sheet.grade_column = at - 1;
      sheet.grade_max = first;
    }
  }
  if (sheet.grade_column == 0)
    return refuse(table->header_line(), "no grade is followed by a maximum in points (a scale is not supported)");
  // Moodle needs "Last modified (grade)". It would also import the feedback, which must stay as it is there.
  const auto is_date = [](const std::string& cell) {
    return cell == "-" || std::ranges::count_if(cell, ascii::is_digit) > 6;
  };
  for (const std::size_t at : positions) {
    const ColumnHeading& heading = table->headings()[at];
    const Cells& cells = (*columns)[at].cells;
    if (at > sheet.grade_column + 2 && !heading.is_bracketed && !std::ranges::all_of(cells, is_date)) continue;
    sheet.headings.push_back(heading.text);
    for (std::size_t i = 0; i < cells.size(); ++i) sheet.students[i].push_back(cells[i]);
  }
  return sheet;
}

Gradebook moodle_gradebook(const std::vector<GradeRow>& rows, const std::optional<Worksheet>& worksheet) {
  Gradebook book;
  std::vector<GradeRow> graded = graded_rows(rows, kMoodle, book);
  if (worksheet) {
    fill_worksheet(*worksheet, graded, book);
    return book;
  }
  Worksheet sheet{{"Identifier", "Full name", "Grade", "Maximum Grade", "Last modified (grade)"}};
  for (GradeRow& row : graded)
    if (row["student_id"].empty())
      leave_out(book, row["submission"], "a group needs --worksheet");
    else
      sheet.students.push_back(
          {"Participant " + row["student_id"], row["student"], row["points"], row["points_max"], "-"});
  if (sheet.students.empty()) return book;
  book.notes.emplace_back("for groups, another maximum grade or a Moodle that is not in English, add --worksheet");
  book.csv = sheet.csv();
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
