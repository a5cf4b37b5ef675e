#include "base/input/log_table.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/input/gzip.h"
#include "base/input/table_file.h"
#include "base/input/timestamp_text.h"
#include "base/text/ascii.h"
#include "base/text/decimal.h"
#include "base/text/words.h"

namespace orrery {
namespace {

bool has_listed_name(const ColumnHeading& heading, std::string_view name) {
  return heading.text == name || heading.name() == name;
}

// JMeter wrote no header before version 3. Its first eight columns are the same in all versions.
void name_jmeter_columns(Table& table) {
  const std::vector<std::string>& cells = table.first_row().cells;
  const auto is_whole = [](const std::string& cell) {
    return !cell.empty() && ascii::leading_digits(cell) == cell.size();
  };
  if (table.has_header() || cells.size() < 8 || !is_whole(cells[1])) return;
  if (const std::string success = ascii::lower(cells[7]); success != "true" && success != "false") return;
  if (!(is_whole(cells[0]) && cells[0].size() == 13) && !looks_like_timestamp(cells[0])) return;
  std::string names = "timeStamp elapsed label responseCode responseMessage threadName dataType success";
  if (cells.size() == 17) names += " failureMessage bytes sentBytes grpThreads allThreads URL Latency IdleTime Connect";
  table.name_columns(words(names));
}

Read<ConvertedLog> open_log_text(const std::string& name, std::string bytes, const Table::IsKnown& is_known) {
  if (is_gzip(bytes)) {
    auto unpacked = gunzip(bytes, kTableBytesMax);
    if (!unpacked) return tl::unexpected(ValueError{fmt::format("{}: {}", name, unpacked.error())});
    bytes = *std::move(unpacked);
  }
  bytes = decode_text(std::move(bytes));
  auto converted = convert_log(name, bytes);
  if (!converted) return tl::unexpected(converted.error());
  if (auto& log = *converted) return *std::move(log);
  const auto is_heading = [&](const ColumnHeading& heading) {
    return is_known(heading) || heading.text == "metric_name" || heading.text == "Request Count";
  };
  // Without a header, a semicolon in one of JMeter's labels or URLs would pass for the separator.
  const std::string_view first = std::string_view(bytes).substr(0, bytes.find('\n'));
  const bool has_commas =
      std::ranges::count(first, ',') > 7 && begins_with_number(first) && first.find(",true,") != first.find(",false,");
  auto table = Table::open(name, std::move(bytes), is_heading, has_commas ? "," : "");
  if (!table) return tl::unexpected(table.error());
  name_jmeter_columns(*table);
  return ConvertedLog{LogSyntax::table, *std::move(table)};
}

}  // namespace

bool is_named(const ColumnHeading& heading, std::string_view column) {
  return ascii::lower(heading.text) == ascii::lower(column) ||
         (!heading.words.empty() && heading.name() == ColumnHeading(column).name());
}

bool names_weights(const ColumnHeading& heading) {
  constexpr std::array<std::string_view, 7> kNames = {"count",      "frequency", "weight", "probability",
                                                      "percentile", "quantile",  "cdf"};
  return std::ranges::count(kNames, heading.name()) > 0;
}

std::string columns_text(const Table& table) {
  return table.headings().empty() || (!table.has_header() && table.headings().front().text.empty())
             ? fmt::format("the file has {} columns and no header", table.headings().size())
             : "the columns are " + table.headings_text();
}

Read<LogTable> LogTable::open(const std::string& name, std::string bytes, std::string_view use, std::string_view column,
                              const Table::IsKnown& is_known) {
  auto opened = open_log_text(name, std::move(bytes), [&](const ColumnHeading& heading) {
    return is_known(heading) || (!heading.words.empty() && is_named(heading, column));
  });
  if (!opened) return tl::unexpected(opened.error());
  LogTable log{std::move(opened->table)};
  const auto has_all = [&](std::string_view names) {
    return std::ranges::all_of(words(names), [&](std::string_view one) { return log.find(one).has_value(); });
  };
  log.format = &*std::ranges::find_if(log_formats(), [&](const LogFormat& format) {
    return format.syntax == opened->syntax && std::ranges::any_of(format.signatures, has_all) &&
           (format.confirms == nullptr || format.confirms(log));
  });
  log.column = column;
  if (log.format->has_metrics && !log.chosen_column()) log.metric.swap(log.column);
  log.report.input.use = use;
  log.report.input.format = log.format->name;
  if (const std::vector<int>& skipped = opened->skipped_lines; !skipped.empty())
    log.report.warnings.push_back(fmt::format("skipped {} without an entry of this format ({}), first line {}",
                                              counted_noun(skipped.size(), "line"), log.format->name, skipped.front()));
  return log;
}

std::optional<std::size_t> LogTable::find(std::string_view names) const {
  for (const std::string_view name : words(names))
    for (std::size_t i = 0; i < table.headings().size(); ++i)
      if (has_listed_name(table.headings()[i], name)) return i;
  return std::nullopt;
}

Read<std::optional<std::size_t>> LogTable::chosen_column() const {
  if (column.empty()) return std::nullopt;
  const std::vector<ColumnHeading>& headings = table.headings();
  std::vector<std::size_t> found;
  const auto match = [&](const auto& fits) {
    if (!found.empty()) return;
    for (std::size_t i = 0; i < headings.size(); ++i)
      if (fits(i)) found.push_back(i);
  };
  match([&](std::size_t i) { return headings[i].text == column; });
  match([&](std::size_t i) { return is_named(headings[i], column); });
  match([&](std::size_t i) { return std::to_string(i + 1) == column; });
  if (found.size() == 1) return found.front();
  return table.error(table.header_line(),
                     fmt::format("there is {} column {}; {}", found.empty() ? "no" : "more than one", in_quotes(column),
                                 columns_text(table)));
}

Read<std::vector<TableColumn>> LogTable::read_all(std::initializer_list<std::string_view> names) const {
  std::vector<std::size_t> positions;
  for (const std::string_view name : names) positions.push_back(find(name).value_or(0));
  auto columns = table.read(positions);
  for (std::size_t i = 0; columns && i < names.size(); ++i)
    if (!find(std::data(names)[i])) std::ranges::fill((*columns)[i].cells, "");
  return columns;
}

Read<std::vector<TableColumn>> LogTable::read(std::span<const std::size_t> columns) {
  const auto selected = format->select_rows != nullptr ? format->select_rows(*this) : std::vector<bool>();
  if (!selected) return tl::unexpected(selected.error());
  auto out = table.read(columns, *selected);
  if (out) report.input.rows = selected->empty() ? out->front().cells.size() : selected->size();
  return out;
}

std::string_view LogTable::unit_of(std::size_t position, const TableColumn& values) const {
  const auto is_it = [&](std::string_view name) { return has_listed_name(table.headings()[position], name); };
  const auto has_fraction = [](const std::string& cell) { return cell.find('.') != std::string::npos; };
  const bool is_listed = format->durations.empty() || std::ranges::any_of(words(format->durations), is_it);
  return is_listed && (!format->needs_fraction || std::ranges::any_of(values.cells, has_fraction)) ? format->unit : "";
}

tl::unexpected<ValueError> LogTable::refuse(std::string_view reason) const {
  return table.error(table.header_line(), fmt::format("{}: {}", format->name, reason));
}

}  // namespace orrery
