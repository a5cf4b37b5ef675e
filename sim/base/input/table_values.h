// The numbers and units in the cells of a table.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "base/input/table.h"

namespace orrery {

// A unit of time is factor * 10^exponent seconds.
struct TimeUnit {
  int exponent = 0;
  int factor = 1;
  friend bool operator==(const TimeUnit&, const TimeUnit&) = default;
};

// Symbols and names in any case: ms, msec, Milliseconds.
std::optional<TimeUnit> find_time_unit(std::string_view word);
// The symbol of a unit that find_time_unit() returns: "ms".
std::string_view time_unit_text(TimeUnit unit);
// The value of unit=; nothing if it is empty.
Read<std::optional<TimeUnit>> read_unit_argument(std::string_view text);
// True for a unit of time or of size.
bool is_unit_word(std::string_view word);

// The unit that a heading gives its plain numbers; nothing if it gives none. An error if the heading, or a title above
// it, leaves the unit in doubt.
tl::expected<std::optional<TimeUnit>, std::string> time_unit_of(const Table& table, const ColumnHeading& heading);

// Rewrites the numbers of these columns with a decimal point and without thousands separators. Whether "1,250" has a
// decimal comma follows from the other numbers of its column, then of the other columns; if they do not tell, that is
// an error. Dates, times of day and text stay as they are.
tl::expected<void, ValueError> normalize_numbers(const Table& table, std::span<TableColumn* const> columns);

// True for a number without a unit.
bool is_plain_number(std::string_view cell);
// A duration such as 5 ms, or a plain number of `unit`, in seconds. Errors are reasons.
tl::expected<double, std::string> read_seconds(std::string_view cell, TimeUnit unit);

}  // namespace orrery
