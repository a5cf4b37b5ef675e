// Measured durations from a table.
#include <algorithm>
#include <array>
#include <vector>

#include <fmt/format.h>

#include "base/input/access_log.h"
#include "base/input/data_files.h"
#include "base/input/log_table.h"
#include "base/input/size_samples.h"
#include "base/input/table_file.h"
#include "base/input/table_values.h"
#include "base/input/timestamp_text.h"
#include "base/text/ascii.h"
#include "base/text/decimal.h"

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

Read<std::size_t> find_samples_column(const LogTable& log) {
  const auto chosen = log.chosen_column();
  if (!chosen) return tl::unexpected(chosen.error());
  if (const auto column = *chosen ? *chosen : log.find(log.format->durations)) return *column;
  const Table& table = log.table;
  const std::vector<ColumnHeading>& headings = table.headings();
  const auto matching = [&](const auto& fits) {
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < headings.size(); ++i)
      if (fits(i)) found.push_back(i);
    return found;
  };
  const std::string columns = columns_text(table);
  if (!log.is_plain()) {
    const auto named = matching([&](std::size_t i) { return names_durations(headings[i]); });
    if (named.size() == 1) return named.front();
    const bool is_access_log = log.format->syntax == LogSyntax::access_log && named.empty();
    return log.refuse(
        fmt::format("{}, or choose a column with column= and unit=; {}",
                    is_access_log ? "it has no durations: append $request_time (nginx) or %D (Apache) to the log format"
                                  : "cannot tell which column holds the durations: name it 'duration'",
                    columns));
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
Read<TimeUnit> find_samples_unit(LogTable& log, std::size_t position, const TableColumn& column,
                                 std::optional<TimeUnit> given) {
  const Table& table = log.table;
  const ColumnHeading& heading = table.headings()[position];
  const auto named = time_unit_of(table, heading);
  const std::optional<TimeUnit> unit = named.value_or(std::nullopt),
                                usual = find_time_unit(log.unit_of(position, column));
  if (given && unit && given != unit)
    return table.error(table.header_line(), fmt::format("unit= contradicts the heading {}", in_quotes(heading.text)));
  if (given && usual && !unit && given != usual)
    log.report.warnings.push_back(fmt::format("unit={} is used, but the unit of this format ({}) is {}",
                                              time_unit_text(*given), log.format->name, time_unit_text(*usual)));
  if (const auto known = given ? given : unit ? unit : usual) return *known;
  if (std::ranges::none_of(column.cells, is_plain_number)) return TimeUnit();
  if (!named) return table.error(table.header_line(), named.error() + ", or add unit=");
  if (log.format->syntax == LogSyntax::table) return TimeUnit();
  return log.refuse(
      fmt::format("the unit of the column {}, with values such as {}, is unknown: add unit=us (as for "
                  "Apache's %D), unit=ms or unit=s",
                  in_quotes(heading.text), in_quotes(column.cells.front())));
}

// A row has one duration for each attempt, and none if the request did not get that far, as to the upstream server.
void split_into_attempts(TableColumn& column, InputReport& report) {
  TableColumn kept;
  std::size_t missing = 0, retried = 0;
  for (std::size_t i = 0; i < column.cells.size(); ++i) {
    const std::vector<std::string_view> attempts = attempt_durations(column.cells[i]);
    missing += attempts.empty() ? 1 : 0;
    retried += attempts.size() > 1 ? 1 : 0;
    for (const std::string_view attempt : attempts) kept.cells.emplace_back(attempt);
    kept.lines.resize(kept.cells.size(), column.lines[i]);
  }
  if (retried > 0)
    report.input.notes.push_back(
        fmt::format("one sample for each attempt in {} with retries", counted_noun(retried, "row")));
  if (missing > 0)
    report.warnings.push_back(fmt::format("skipped {} without a duration", counted_noun(missing, "row")));
  column = std::move(kept);
}

Read<std::vector<double>> read_samples_column(LogTable& log, std::optional<TimeUnit> given_unit) {
  const auto position = find_samples_column(log);
  if (!position) return tl::unexpected(position.error());
  auto columns = log.read(std::array{*position});
  if (!columns) return tl::unexpected(columns.error());
  TableColumn& column = columns->front();
  if (!log.is_plain()) split_into_attempts(column, log.report);
  if (const auto done = normalize_numbers(log.table, std::array{&column}); !done) return tl::unexpected(done.error());
  const auto unit = find_samples_unit(log, *position, column, given_unit);
  if (!unit) return tl::unexpected(unit.error());
  log.report.input.column = log.table.headings()[*position].text;
  log.report.input.unit = std::ranges::any_of(column.cells, is_plain_number) ? time_unit_text(*unit) : kUnitInEachValue;

  std::vector<double> samples;
  samples.reserve(column.cells.size());
  for (std::size_t i = 0; i < column.cells.size(); ++i) {
    constexpr double kTimestamp = 1e9;  // seconds: 31 years
    auto seconds = read_seconds(column.cells[i], *unit);
    if (seconds && *seconds < 0) seconds = because("it must not be negative");
    if (seconds && *seconds > kTimestamp)
      seconds = because("it exceeds 30 years: is it a timestamp, or in another unit?");
    if (!seconds)
      return log.table.error(
          column.lines[i],
          unexpected("one duration such as 5ms or a number of seconds", column.cells[i], seconds.error()).text);
    samples.push_back(*seconds);
  }
  return samples;
}

Read<ReadSamples> parse_samples(const std::string& name, std::string bytes, std::string_view column,
                                std::optional<TimeUnit> unit) {
  const auto is_known = [](const ColumnHeading& heading) { return !heading.words.empty() && names_durations(heading); };
  auto log = LogTable::open(name, std::move(bytes), "samples", column, is_known);
  if (!log) return tl::unexpected(log.error());
  const LogFormat& format = *log->format;
  if (column.empty() && !format.no_samples.empty()) return log->refuse(format.no_samples);
  const bool is_reconstructed = column.empty() && format.read_samples != nullptr;
  auto samples = log->table.first_row().cells.empty()
                     ? log->table.read({}).map([](const auto&) { return std::vector<double>(); })
                 : is_reconstructed ? format.read_samples(*log, unit)
                                    : read_samples_column(*log, unit);
  if (!samples) return tl::unexpected(samples.error());
  if (samples->empty()) return tl::unexpected(ValueError{fmt::format("{} contains no values", in_quotes(name))});
  std::ranges::sort(*samples);
  InputReport& report = log->report;
  report.input.count = samples->size();
  report.input.low = Duration::from_seconds(samples->front());
  report.input.high = Duration::from_seconds(samples->back());
  report.median = Duration::from_seconds((*samples)[(samples->size() - 1) / 2]);
  return ReadSamples{Distribution::empirical(*std::move(samples)), std::move(report)};
}

}  // namespace

Read<Distribution> DataFiles::samples(const FileColumn& source) const {
  const bool is_of_sizes = source.kind == SampleKind::size;
  const auto unit = read_unit_argument(is_of_sizes ? "" : source.unit);
  if (!unit) return tl::unexpected(unit.error());
  const auto parse = [&](const std::string& name, std::string bytes) {
    if (is_of_sizes) return parse_size_samples(name, std::move(bytes), source);
    return parse_samples(name, std::move(bytes), source.column, *unit);
  };
  auto read = read_table_file<ReadSamples>(directory_, source.file,
                                           fmt::format("{}/{}/{}", is_of_sizes, source.unit, source.column), parse);
  if (!read) return tl::unexpected(ValueError{"file: " + read.error().text});
  read->report.input.file = source.file;
  InputCollector::add(std::move(read->report));
  return read->distribution;
}

}  // namespace orrery
