#include "core/samples_text.h"

#include <algorithm>
#include <array>
#include <vector>

#include <fmt/format.h>

#include "core/ascii.h"
#include "core/decimal.h"
#include "core/table.h"
#include "core/table_file.h"
#include "core/table_values.h"
#include "core/timestamp_text.h"

namespace orrery {
namespace {

bool names_durations(const ColumnHeading& heading) {
  constexpr std::array<std::string_view, 7> kWords = {"latency", "latencies", "duration", "durations",
                                                      "elapsed", "delay",     "rtt"};
  constexpr std::array<std::string_view, 5> kNames = {"servicetime", "responsetime", "requesttime", "timetaken",
                                                      "value"};
  const std::string name = heading.name();
  const bool is_unit_alone = heading.words.empty() && !heading.is_bracketed && find_time_unit(heading.unit);
  return is_unit_alone || std::ranges::count(kNames, name) > 0 ||
         (!heading.words.empty() && std::ranges::count(kWords, heading.words.back()) > 0);
}

bool names_index(const ColumnHeading& heading) {
  constexpr std::array<std::string_view, 8> kNames = {"", "index", "unnamed0", "id", "i", "n", "row", "run"};
  return heading.unit.empty() && std::ranges::count(kNames, heading.name()) > 0;
}

bool names_weights(const ColumnHeading& heading) {
  constexpr std::array<std::string_view, 7> kNames = {"count",      "frequency", "weight", "probability",
                                                      "percentile", "quantile",  "cdf"};
  return std::ranges::count(kNames, heading.name()) > 0;
}

bool is_named(const ColumnHeading& heading, std::string_view column) {
  return ascii::lower(heading.text) == ascii::lower(column) ||
         (!heading.words.empty() && heading.name() == ColumnHeading(column).name());
}

Read<std::size_t> find_samples_column(const Table& table, std::string_view column) {
  const std::vector<ColumnHeading>& headings = table.headings();
  const auto matching = [&](const auto& fits) {
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < headings.size(); ++i)
      if (fits(i)) found.push_back(i);
    return found;
  };
  const std::string columns = table.has_header()
                                  ? "the columns are " + table.headings_text()
                                  : fmt::format("the file has {} columns and no header", headings.size());
  if (!column.empty()) {
    auto found = matching([&](std::size_t i) { return headings[i].text == column; });
    if (found.empty()) found = matching([&](std::size_t i) { return is_named(headings[i], column); });
    if (found.empty()) found = matching([&](std::size_t i) { return std::to_string(i + 1) == column; });
    if (found.size() == 1) return found.front();
    return table.error(
        table.header_line(),
        fmt::format("there is {} column {}; {}", found.empty() ? "no" : "more than one", in_quotes(column), columns));
  }
  if (headings.size() == 1) return 0;
  if (const auto weights = std::ranges::find_if(headings, names_weights); weights != headings.end())
    return table.error(table.header_line(),
                       fmt::format("the column {} suggests a histogram, but each row counts as one sample: "
                                   "list the samples themselves, or add column=NAME to ignore it",
                                   in_quotes(weights->text)));
  auto found = matching([&](std::size_t i) { return names_durations(headings[i]); });
  if (found.empty())
    found = matching([&](std::size_t i) {
      const std::vector<std::string>& cells = table.first_row().cells;
      const bool is_index = table.has_header() && names_index(headings[i]);
      return !is_index && i < cells.size() && !looks_like_timestamp(cells[i]) &&
             (begins_with_number(cells[i]) || is_missing_value(cells[i]));
    });
  if (found.size() == 1) return found.front();
  const bool may_be_numbers = !table.has_header() && table.separator() == ',' && headings.size() == 2;
  return table.error(
      table.header_line(),
      fmt::format("cannot tell which column holds the durations; {}: add column=NAME or column=NUMBER{}", columns,
                  may_be_numbers ? ", or, if the commas are part of the numbers, a header line" : ""));
}

// The unit of the plain numbers in the column. A heading in doubt matters only if there is one.
Read<TimeUnit> find_samples_unit(const Table& table, const ColumnHeading& heading, const TableColumn& column,
                                 std::optional<TimeUnit> given) {
  const auto named = time_unit_of(table, heading);
  if (!named && !given && std::ranges::any_of(column.cells, is_plain_number))
    return table.error(table.header_line(), named.error() + ", or add unit=");
  const std::optional<TimeUnit> unit = named.value_or(std::nullopt);
  if (given && unit && given != unit)
    return table.error(table.header_line(), fmt::format("unit= contradicts the heading {}", in_quotes(heading.text)));
  return given.value_or(unit.value_or(TimeUnit()));
}

Read<Distribution> parse_samples(const std::string& name, std::string bytes, std::string_view wanted,
                                 std::optional<TimeUnit> given_unit) {
  const auto table = Table::open(name, std::move(bytes), [&](const ColumnHeading& heading) {
    return !heading.words.empty() && (is_named(heading, wanted) || names_durations(heading));
  });
  if (!table) return tl::unexpected(table.error());
  if (table->first_row().cells.empty()) {
    if (const auto nothing = table->read({}); !nothing) return tl::unexpected(nothing.error());
    return tl::unexpected(ValueError{fmt::format("{} contains no values", in_quotes(name))});
  }
  const auto position = find_samples_column(*table, wanted);
  if (!position) return tl::unexpected(position.error());
  auto columns = table->read(std::array{*position});
  if (!columns) return tl::unexpected(columns.error());
  TableColumn& column = columns->front();
  if (const auto done = normalize_numbers(*table, std::array{&column}); !done) return tl::unexpected(done.error());
  const auto unit = find_samples_unit(*table, table->headings()[*position], column, given_unit);
  if (!unit) return tl::unexpected(unit.error());

  std::vector<double> samples;
  samples.reserve(column.cells.size());
  for (std::size_t i = 0; i < column.cells.size(); ++i) {
    constexpr double kTimestamp = 1e9;  // seconds: 31 years
    auto seconds = read_seconds(column.cells[i], *unit);
    if (seconds && *seconds < 0) seconds = because("it must not be negative");
    if (seconds && *seconds > kTimestamp)
      seconds = because("it exceeds 30 years: is it a timestamp, or in another unit?");
    if (!seconds)
      return table->error(
          column.lines[i],
          unexpected("one duration such as 5ms or a number of seconds", column.cells[i], seconds.error()).text);
    samples.push_back(*seconds);
  }
  if (samples.empty()) return tl::unexpected(ValueError{fmt::format("{} contains no values", in_quotes(name))});
  return Distribution::empirical(std::move(samples));
}

}  // namespace

Read<Distribution> read_samples(const SamplesSource& source, std::string_view directory) {
  const std::optional<TimeUnit> unit = find_time_unit(source.unit);
  if (!source.unit.empty() && !unit)
    return tl::unexpected(ValueError{"unit: " + unexpected("one of ns, us, ms, s, min, h", source.unit).text});
  const auto parse = [&](const std::string& name, std::string bytes) {
    return parse_samples(name, std::move(bytes), source.column, unit);
  };
  return read_table_file<Distribution>(directory, source.file, fmt::format("{}/{}", source.unit, source.column), parse)
      .map_error([](const ValueError& error) { return ValueError{"file: " + error.text}; });
}

}  // namespace orrery
