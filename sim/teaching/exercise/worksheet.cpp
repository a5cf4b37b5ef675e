// The columns are those of Moodle's mod/assign/gradingtable.php. Moodle translates the headings, so a column without
// its English heading is recognised by its cells. If several columns fit, only Moodle's own order decides between them.
#include "teaching/exercise/worksheet.h"

#include <algorithm>
#include <functional>
#include <numeric>
#include <optional>

#include <fmt/format.h>

#include "base/input/table.h"
#include "base/output/digest.h"
#include "base/text/ascii.h"
#include "teaching/exercise/grade_table.h"

namespace orrery::exercise {

namespace {

bool is_grade_cell(const std::string& cell) { return cell.find_first_not_of("0123456789.,") == std::string::npos; }

bool is_date_cell(const std::string& cell) { return cell == "-" || std::ranges::count_if(cell, ascii::is_digit) > 6; }

// "Participant " for "Participant 12"; empty unless the cell is a text followed by a number.
std::string identifier_prefix(const std::string& cell) {
  const std::string prefix = cell.substr(0, cell.size() - participant_id(cell).size());
  return prefix == cell || std::ranges::any_of(prefix, ascii::is_digit) ? "" : prefix;
}

bool is_identifier_cell(const std::string& cell) { return !identifier_prefix(cell).empty(); }

struct WorksheetProblem {
  int line;
  std::string text;
};

class WorksheetReader {
 public:
  WorksheetReader(const Table& table, const std::vector<TableColumn>& columns)
      : table_(table), headings_(table.headings()), columns_(columns) {}

  // Throws a WorksheetProblem.
  Worksheet read() const {
    check_header();
    const std::size_t grade = find_grade();
    const bool is_in_order = all_cells(0, is_identifier_cell) && holds_maximum(grade + 1) &&
                             named("identifier").value_or(0) == 0 &&
                             named("maximumgrade").value_or(grade + 1) == grade + 1;
    const std::size_t identifier = find_identifier(is_in_order), maximum = find_maximum(grade, is_in_order);
    Worksheet sheet{.headings = {},
                    .students = std::vector<std::vector<std::string>>(columns_.front().cells.size()),
                    .grade_max = number_in(first_cell(maximum)),
                    .identifier_column = identifier,
                    .name_column = named("fullname").value_or(is_in_order ? 1 : identifier),
                    .grade_column = grade};
    for (std::size_t at = 0; at < columns_.size(); ++at) {
      sheet.headings.push_back(headings_[at].text);
      for (std::size_t i = 0; i < sheet.students.size(); ++i) sheet.students[i].push_back(columns_[at].cells[i]);
      const bool is_known = at == identifier || at == grade || at == maximum || at == named("fullname");
      if (is_feedback(at) && !is_known) continue;
      // Moodle needs "Last modified (grade)".
      const bool may_be_date = !is_known && (headings_[at].is_bracketed || all_cells(at, is_date_cell));
      if (may_be_date) sheet.date_columns.push_back(at);
      if (is_known || may_be_date || (is_in_order && at <= grade + 2)) sheet.upload_columns.push_back(at);
      if (is_known || named("group").value_or(at) != at) continue;
      sheet.possible_group_columns.push_back(at);
      // The group precedes the grade, unless the marker is between them. The name and the status come earlier.
      if (named("group") || (is_in_order && at >= 2 && at < grade && at + 2 >= grade))
        sheet.likely_group_columns.push_back(at);
    }
    if (const Positions dates = columns_that([&](std::size_t at) { return repeats_heading(at, grade); });
        !dates.empty())
      sheet.date_columns = dates;
    const Positions feedback = columns_that([&](std::size_t at) { return is_feedback(at); });
    sheet.comment_column = feedback.size() == 1 ? feedback.front() : named("feedbackcomments");
    return sheet;
  }

 private:
  using CellTest = std::function<bool(const std::string&)>;
  using Positions = std::vector<std::size_t>;

  const std::string& first_cell(std::size_t at) const { return columns_[at].cells.front(); }
  bool is_feedback(std::size_t at) const { return std::ranges::count(headings_[at].words, "feedback") > 0; }
  bool all_cells(std::size_t at, const CellTest& fits) const { return std::ranges::all_of(columns_[at].cells, fits); }
  // A translation of "Last modified (grade)" usually repeats the grade's heading.
  bool repeats_heading(std::size_t at, std::size_t other) const {
    return headings_[at].is_bracketed && ascii::lower(headings_[at].unit) == ascii::lower(headings_[other].text);
  }
  [[noreturn]] void refuse(std::string text) const { throw WorksheetProblem{table_.header_line(), std::move(text)}; }

  std::size_t checked(std::size_t at, const CellTest& fits, std::string_view problem) const {
    const TableColumn& column = columns_[at];
    for (std::size_t i = 0; i < column.cells.size(); ++i)
      if (!fits(column.cells[i]))
        throw WorksheetProblem{column.lines[i], fmt::format("{} {}", in_quotes(column.cells[i]), problem)};
    return at;
  }

  Positions columns_that(const std::function<bool(std::size_t)>& fits) const {
    Positions found;
    for (std::size_t at = 0; at < columns_.size(); ++at)
      if (fits(at)) found.push_back(at);
    return found;
  }

  std::optional<std::size_t> only(const Positions& found, std::string_view role) const {
    if (found.size() > 1)
      refuse(fmt::format("both {} and {} could be the {}", in_quotes(headings_[found[0]].text),
                         in_quotes(headings_[found[1]].text), role));
    return found.empty() ? std::nullopt : std::optional(found.front());
  }

  // The last of equal headings counts, as in Moodle's importer.
  std::optional<std::size_t> named(std::string_view name) const {
    const Positions found =
        columns_that([&](std::size_t at) { return !headings_[at].is_bracketed && headings_[at].name() == name; });
    return found.empty() ? std::nullopt : std::optional(found.back());
  }

  bool holds_maximum(std::size_t at) const {
    const double first = at < columns_.size() ? number_in(first_cell(at)) : 0;
    return first > 0 && all_cells(at, [&](const std::string& cell) { return number_in(cell) == first; });
  }

  // A Table takes the last row above the numbers as its header, even if that row is a student's.
  void check_header() const {
    if (columns_.empty() || columns_.front().cells.empty()) refuse("there are no students");
    if (!table_.has_header() || columns_.size() == 1) refuse("there is no header with several columns");
    for (std::size_t at = 0; at < columns_.size(); ++at)
      if (const std::string& text = headings_[at].text; is_identifier_cell(text) &&
                                                        identifier_prefix(text) == identifier_prefix(first_cell(at)) &&
                                                        !named("identifier"))
        refuse(in_quotes(text) + " has no maximum grade in points, or the header is missing");
  }

  std::size_t find_grade() const {
    if (const auto at = named("grade")) return *at;
    const auto is_repeated = [&](std::size_t at) {
      return all_cells(at, is_grade_cell) &&
             !columns_that([&](std::size_t date) { return repeats_heading(date, at); }).empty();
    };
    if (const Positions found = columns_that(is_repeated); found.size() == 1) return found.front();
    // In Moodle's order, the grade precedes the maximum, which is followed by words.
    const Positions found = columns_that([&](std::size_t at) {
      return at + 2 < columns_.size() && all_cells(at, is_grade_cell) && holds_maximum(at + 1) &&
             !is_grade_cell(first_cell(at + 2));
    });
    if (found.empty()) refuse("no grade is followed by a maximum in points (a scale is not supported)");
    checked(0, is_identifier_cell, kNoIdentifier);
    return found.back();
  }

  std::size_t find_identifier(bool is_in_order) const {
    const auto fits = [&](std::size_t at) { return all_cells(at, is_identifier_cell); };
    auto found = named("identifier");
    if (const auto id = named("id"); !found && id && fits(*id)) found = id;
    if (!found && !is_in_order) found = only(columns_that(fits), "identifier");
    return checked(found.value_or(0), is_identifier_cell, kNoIdentifier);
  }

  std::size_t find_maximum(std::size_t grade, bool is_in_order) const {
    if (is_in_order) return grade + 1;
    auto found = named("maximumgrade");
    if (!found && !named("scale"))
      found = only(columns_that([&](std::size_t at) { return at != grade && holds_maximum(at); }), "maximum grade");
    if (!found) refuse("no column has the same maximum grade for all students (a scale is not supported)");
    const double first = number_in(first_cell(*found));
    const auto is_positive = [](const std::string& cell) { return number_in(cell) > 0; };
    const auto is_same = [&](const std::string& cell) { return number_in(cell) == first; };
    checked(*found, is_positive, "is no maximum grade in points (a scale is not supported)");
    return checked(*found, is_same, "differs from the first student's maximum grade");
  }

  static constexpr std::string_view kNoIdentifier = "is no identifier like 'Participant 12'";

  const Table& table_;
  const std::vector<ColumnHeading>& headings_;
  const std::vector<TableColumn>& columns_;
};

}  // namespace

double number_in(std::string cell) {
  std::ranges::replace(cell, ',', '.');
  return read_number(cell).value_or(0);
}

std::string participant_id(const std::string& cell) { return cell.substr(cell.find_last_not_of("0123456789") + 1); }

std::string Worksheet::csv() const {
  std::string text = csv_line(headings);
  for (const std::vector<std::string>& student : students) text += csv_line(student);
  return text;
}

tl::expected<Worksheet, std::string> read_worksheet(const std::string& path) try {
  const auto bytes = output::file_content(path);
  if (!bytes) return tl::unexpected(fmt::format("cannot read {}", path));
  const auto table = Table::open(path, *bytes, [](const ColumnHeading& heading) { return !heading.words.empty(); });
  if (!table) return tl::unexpected(table.error().text);
  std::vector<std::size_t> positions(table->headings().size());
  std::iota(positions.begin(), positions.end(), 0);
  const auto columns = table->read(positions);
  if (!columns) return tl::unexpected(columns.error().text);
  Worksheet sheet = WorksheetReader(*table, *columns).read();
  sheet.path = path;
  return sheet;
} catch (const WorksheetProblem& problem) {
  return tl::unexpected(
      fmt::format("{}:{}: {}; expected the grading worksheet as Moodle wrote it", path, problem.line, problem.text));
}

}  // namespace orrery::exercise
