#include "base/input/table_values.h"

#include <algorithm>
#include <array>
#include <vector>

#include <fmt/format.h>

#include "base/text/ascii.h"
#include "base/text/decimal.h"
#include "base/text/words.h"

namespace orrery {
namespace {

struct TimeUnitNames {
  std::string_view names;  // each between spaces
  TimeUnit unit;
};
constexpr std::array kTimeUnitNames = {
    TimeUnitNames{" s sec secs second seconds ", {0, 1}},
    TimeUnitNames{" ms msec msecs milli millis millisec millisecs millisecond milliseconds ", {-3, 1}},
    TimeUnitNames{" us µs μs usec usecs µsec micro micros microsec microsecs microsecond microseconds ", {-6, 1}},
    TimeUnitNames{" ns nsec nsecs nano nanos nanosec nanosecs nanosecond nanoseconds ", {-9, 1}},
    TimeUnitNames{" min mins minute minutes ", {0, 60}},
    TimeUnitNames{" h hr hrs hour hours ", {0, 3600}},
    TimeUnitNames{" days ", {0, 86400}}};

bool is_listed(std::string_view names, std::string_view word) {
  return word.find(' ') == std::string_view::npos &&
         names.find(" " + ascii::lower(word) + " ") != std::string_view::npos;
}

// The marks in the number at the start of a cell.
struct NumberMarks {
  std::size_t size = 0;  // of the digits and marks
  char decimal = 0;      // certainly the decimal mark
  char group = 0;        // certainly a thousands separator
  char doubtful = 0;     // either of them

  explicit NumberMarks(std::string_view cell) {
    if (!begins_with_number(cell) || cell.find_first_of(":/") != std::string_view::npos) return;
    std::string marks;
    bool are_groups = true;  // three digits follow each mark but the last
    std::size_t digits = 0;
    for (size = cell[0] == '+' || cell[0] == '-' ? 1 : 0;; ++size) {
      digits = ascii::leading_digits(cell.substr(size));
      size += digits;
      const bool continues = size + 1 < cell.size() &&
                             std::string_view(".,' ").find(cell[size]) != std::string_view::npos &&
                             ascii::is_digit(cell[size + 1]);
      if (!continues) break;
      are_groups = are_groups && (marks.empty() ? digits >= 1 && digits <= 3 : digits == 3);
      marks += cell[size];
    }
    if (marks.empty()) return;
    const char last = marks.back();
    const bool may_be_decimal = (last == '.' || last == ',') && marks.find(last) == marks.size() - 1;
    if (may_be_decimal && marks.size() == 1) {
      (could_be_grouped(cell, last) ? doubtful : decimal) = last;
      return;
    }
    if (may_be_decimal) marks.pop_back();
    if (!are_groups || cell[0] == '0' || marks.find_first_not_of(marks[0]) != std::string::npos ||
        (!may_be_decimal && digits != 3))
      return;
    group = marks[0];
    if (may_be_decimal) decimal = last;
  }
};

// What the unambiguous numbers of a column show.
struct MarkEvidence {
  std::string decimals, groups;
  bool has_integers = false;

  explicit MarkEvidence(const TableColumn& column) {
    const auto add = [](std::string& marks, char mark) {
      if (mark != 0 && marks.find(mark) == std::string::npos) marks += mark;
    };
    for (const std::string& cell : column.cells) {
      const NumberMarks marks(cell);
      add(decimals, marks.decimal);
      add(groups, marks.group);
      has_integers = has_integers || (marks.size > 0 && marks.decimal == 0 && marks.doubtful == 0);
    }
  }
};

enum class MarkRole : std::uint8_t { decimal, group, unknown };

MarkRole role_of(char mark, const MarkEvidence& column, std::string_view table_decimals, char separator) {
  const bool is_group = column.groups.find(mark) != std::string::npos;
  const bool is_decimal = column.decimals.find(mark) != std::string::npos;
  if (is_group) return is_decimal ? MarkRole::unknown : MarkRole::group;
  const std::string_view decimals = column.decimals.empty() ? table_decimals : column.decimals;
  if (!decimals.empty())
    return decimals.find_first_not_of(mark) == std::string_view::npos ? MarkRole::decimal : MarkRole::unknown;
  // Semicolons come from locales in which a point separates thousands.
  return mark == '.' && (separator != ';' || !column.has_integers) ? MarkRole::decimal : MarkRole::unknown;
}

}  // namespace

std::optional<TimeUnit> find_time_unit(std::string_view word) {
  for (const TimeUnitNames& known : kTimeUnitNames)
    if (is_listed(known.names, word)) return known.unit;
  return std::nullopt;
}

std::string_view time_unit_text(TimeUnit unit) {
  return words(std::ranges::find(kTimeUnitNames, unit, &TimeUnitNames::unit)->names).front();
}

Read<std::optional<TimeUnit>> read_unit_argument(std::string_view text) {
  const std::optional<TimeUnit> unit = find_time_unit(text);
  if (text.empty() || unit) return unit;
  return tl::unexpected(ValueError{"unit: " + unexpected("one of ns, us, ms, s, min, h", text).text});
}

bool is_unit_word(std::string_view word) {
  return find_time_unit(word) ||
         is_listed(" b byte bytes bit bits kb mb gb kib mib gib kbytes kilobytes megabytes ", word);
}

tl::expected<std::optional<TimeUnit>, std::string> time_unit_of(const Table& table, const ColumnHeading& heading) {
  const std::string cure = "name the unit in the header, as in 'time (ms)'";
  if (const auto unit = find_time_unit(heading.unit)) {
    if (ascii::lower(heading.unit) == "min" && !heading.is_bracketed)
      return because(fmt::format("'min' in {} can mean minimum or minutes: {}", in_quotes(heading.text), cure));
    return unit;
  }
  if (!heading.unit.empty() && !is_listed(" utc gmt unix epoch ", heading.unit))
    return because(fmt::format("{} in the header is not a unit of time: {}", in_quotes(heading.unit), cure));
  std::string titles(table.titles());
  std::ranges::replace_if(titles, [](char c) { return ascii::is_ascii(c) && !ascii::is_letter(c); }, ' ');
  for (const std::string_view word : words(titles))
    if (const auto unit = find_time_unit(word); unit && unit->exponent != 0)
      return because(fmt::format("a plain number means seconds, but the text above the table mentions {}: {}",
                                 in_quotes(word), cure));
  return std::nullopt;
}

tl::expected<void, ValueError> normalize_numbers(const Table& table, std::span<TableColumn* const> columns) {
  std::vector<MarkEvidence> evidence;
  evidence.reserve(columns.size());
  std::string table_decimals;
  for (const TableColumn* column : columns) table_decimals += evidence.emplace_back(*column).decimals;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    for (std::size_t row = 0; row < columns[i]->cells.size(); ++row) {
      std::string& cell = columns[i]->cells[row];
      NumberMarks marks(cell);
      if (marks.doubtful != 0) {
        const MarkRole role = role_of(marks.doubtful, evidence[i], table_decimals, table.separator());
        if (role == MarkRole::unknown)
          return table.error(columns[i]->lines[row], fmt::format("in {} {}", in_quotes(cell), two_readings(cell)));
        (role == MarkRole::decimal ? marks.decimal : marks.group) = marks.doubtful;
      }
      if (marks.group == 0 && marks.decimal != ',') continue;
      std::string number = cell.substr(0, marks.size);
      std::erase(number, marks.group);
      std::ranges::replace(number, ',', '.');
      cell.replace(0, marks.size, number);
    }
  }
  return {};
}

bool is_plain_number(std::string_view cell) {
  const auto split = split_number(cell);
  return split && split->rest.empty();
}

tl::expected<double, std::string> read_seconds(std::string_view cell, TimeUnit unit) {
  if (is_missing_value(cell)) return because("the value is missing: fill it in or remove the row");
  const auto split = split_number(cell);
  if (!split) return because(split.error());
  if (!split->rest.empty()) {
    if (const auto duration = read_duration(cell)) return duration->seconds();
    if (split->rest == "m") return because("'m' is ambiguous: write 'min' for minutes or 'ms' for milliseconds");
    const auto own = find_time_unit(split->rest);
    if (!own) return because(fmt::format("{} is not one of ns, us, ms, s, min, h", in_quotes(split->rest)));
    unit = *own;
  }
  return nearest_double(split->number, unit.exponent).map([&](double number) { return number * unit.factor; });
}

}  // namespace orrery
