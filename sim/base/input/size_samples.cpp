#include "base/input/size_samples.h"

#include <algorithm>
#include <array>
#include <vector>

#include <fmt/format.h>

#include "base/core/message_size.h"
#include "base/input/log_table.h"
#include "base/text/ascii.h"

namespace orrery {
namespace {

std::string size_symbol(std::string_view unit) {
  const std::string word = ascii::lower(unit);
  return word.empty() || word == "byte" || word == "bytes" ? "B" : std::string(unit);
}

bool names_sizes(const ColumnHeading& heading) {
  constexpr std::array<std::string_view, 4> kWords = {"size", "sizes", "length", "bytes"};
  return (!heading.unit.empty() && read_size("1" + size_symbol(heading.unit))) ||
         std::ranges::find_first_of(heading.words, kWords) != heading.words.end();
}

// A log has the sizes of both requests and responses, so the user must choose.
Read<std::size_t> find_sizes_column(const LogTable& log) {
  const auto chosen = log.chosen_column();
  if (!chosen) return tl::unexpected(chosen.error());
  if (const auto column = log.metric.empty() ? *chosen : log.find(log.format->durations)) return *column;
  const std::vector<ColumnHeading>& headings = log.table.headings();
  if (headings.size() == 1) return 0;
  if (log.is_plain() && std::ranges::count_if(headings, names_sizes) == 1 &&
      std::ranges::none_of(headings, names_weights))
    return static_cast<std::size_t>(std::ranges::find_if(headings, names_sizes) - headings.begin());
  return log.table.error(
      log.table.header_line(),
      fmt::format("cannot tell which column holds one size for each message; {}: add column=NAME or column=NUMBER",
                  columns_text(log.table)));
}

Read<std::string> find_sizes_unit(const Table& table, const ColumnHeading& heading, std::string_view given) {
  std::string unit = size_symbol(given.empty() ? heading.unit : given);
  if (!read_size("1" + unit))
    return table.error(table.header_line(), unexpected("a unit of size such as B, kB or KiB", unit).text);
  const std::string named = size_symbol(heading.unit);
  if (!heading.unit.empty() && named != unit && (read_size("1" + named) || find_time_unit(named)))
    return table.error(table.header_line(), fmt::format("unit= contradicts the heading {}", in_quotes(heading.text)));
  return unit;
}

Read<std::vector<double>> read_sizes_column(LogTable& log, std::string_view given_unit) {
  const auto position = find_sizes_column(log);
  if (!position) return tl::unexpected(position.error());
  const ColumnHeading& heading = log.table.headings()[*position];
  const auto unit = find_sizes_unit(log.table, heading, given_unit);
  if (!unit) return tl::unexpected(unit.error());
  auto columns = log.read(std::array{*position});
  if (!columns) return tl::unexpected(columns.error());
  TableColumn& column = columns->front();
  if (const auto done = normalize_numbers(log.table, std::array{&column}); !done) return tl::unexpected(done.error());
  log.report.input.column = heading.text;
  log.report.input.unit = std::ranges::any_of(column.cells, is_plain_number) ? *unit : kUnitInEachValue;

  std::vector<double> sizes;
  for (std::size_t i = 0; i < column.cells.size(); ++i) {
    if (!log.is_plain() && is_missing_value(column.cells[i])) continue;
    const auto size = read_size_cell(column.cells[i], *unit);
    if (!size) return log.table.error(column.lines[i], size.error().text);
    sizes.push_back(static_cast<double>(*size));
  }
  if (const std::size_t missing = column.cells.size() - sizes.size(); missing > 0)
    log.report.warnings.push_back(fmt::format("skipped {} without a size", counted_noun(missing, "row")));
  return sizes;
}

}  // namespace

Read<Bytes> read_size_cell(const std::string& cell, std::string_view unit) {
  const std::string symbol = size_symbol(unit);
  auto bytes = !is_plain_number(cell) ? read_size(cell) : symbol == "B" ? read_integer(cell) : read_size(cell + symbol);
  if (!bytes || (*bytes >= 0 && *bytes <= MessageSize::kLargest)) return bytes;
  return tl::unexpected(unexpected("a size such as 2KiB or a number of bytes, from 0 to 1GiB", cell));
}

Read<ReadSamples> parse_size_samples(const std::string& name, std::string bytes, const FileColumn& source) {
  const auto is_known = [](const ColumnHeading& heading) { return !heading.words.empty() && names_sizes(heading); };
  auto log = LogTable::open(name, std::move(bytes), "sizes", source.column, is_known);
  if (!log) return tl::unexpected(log.error());
  auto sizes = log->table.first_row().cells.empty() ? std::vector<double>() : read_sizes_column(*log, source.unit);
  if (!sizes) return tl::unexpected(sizes.error());
  if (sizes->empty()) return tl::unexpected(ValueError{fmt::format("{} contains no values", in_quotes(name))});
  const auto [low, high] = std::ranges::minmax(*sizes);
  log->report.input.count = sizes->size();
  log->report.input.notes.push_back(fmt::format("from {} B to {} B", low, high));
  return ReadSamples{Distribution::empirical(*std::move(sizes)), std::move(log->report)};
}

}  // namespace orrery
