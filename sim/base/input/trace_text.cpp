// How recorded arrivals are read from a table.
// Recorded arrivals from a table or a log.
#include <algorithm>
#include <array>
#include <map>
#include <optional>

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
#include "base/text/words.h"

namespace orrery {

namespace {

// The names of each column, as ColumnHeading::name() gives them. Of two that are there, the earlier one is used.
constexpr std::string_view kTimeNames =
    "time timestamp datetime arrivaltime arrival starttime start ts t at unixtime epoch timelocal timeiso8601 date";
constexpr std::string_view kSizeNames = "size sizes requestsize requestlength request contentlength length";
constexpr std::string_view kOperationNames = "operation operations op method httpmethod requestmethod verb";

bool is_one_of(std::string_view names, std::string_view name) { return std::ranges::count(words(names), name) > 0; }

bool names_time(const ColumnHeading& heading) { return is_one_of(kTimeNames, heading.name()); }

// A column that is called "bytes" holds sizes; one that is called "request" does only with such a unit.
std::string column_name(const ColumnHeading& heading) {
  std::string name = heading.name();
  if (name == "request" && (heading.unit.empty() || find_time_unit(heading.unit))) return {};  // a line of text
  if (!name.empty() || heading.is_bracketed) return name;
  return ascii::lower(heading.unit) == "bytes" ? "size" : "";
}

// A Unix time in seconds, milliseconds, microseconds or nanoseconds lies between the years 2001 and 2100.
std::optional<int> unix_exponent(double number) {
  for (int exponent = 0; exponent >= -9; exponent -= 3, number /= 1000)
    if (number >= 1e9 && number < 4.1e9) return exponent;
  return std::nullopt;
}

tl::expected<LogTime, std::string> read_arrival_time(std::string_view cell, std::optional<TimeUnit> unit) {
  if (looks_like_timestamp(cell)) return read_timestamp(cell);
  const auto seconds = read_seconds(cell, unit.value_or(TimeUnit()));
  if (!seconds) return because(seconds.error());
  if (*seconds < 0) return because("it must not be negative");
  if (*seconds < 1e9) {
    const auto exact = is_plain_number(cell) ? tl::unexpected(ValueError()) : read_duration(cell);
    return LogTime{LogTime::Kind::elapsed, exact.value_or(Duration::from_seconds(*seconds)).nanoseconds()};
  }
  const std::optional<int> exponent = unix_exponent(*seconds);
  if (!exponent || !is_plain_number(cell) || (unit && (unit->factor != 1 || *exponent != 0)))
    return because("it is too large for a time since the start, and is not a Unix time between 2001 and 2100");
  if (const std::size_t e = cell.find('E'); e != std::string_view::npos && e <= 7)
    return because("a spreadsheet has rounded this Unix time: export it with all digits");
  const int to_nanoseconds = 9 + (unit ? unit->exponent : *exponent);
  return scale_rounded(cell, to_nanoseconds).map([](std::int64_t nanoseconds) {
    return LogTime{LogTime::Kind::universal, nanoseconds};
  });
}

// 0 if it was not recorded.
Read<Bytes> read_arrival_size(const std::string& cell, const std::string& unit) {
  if (is_missing_value(cell) && !cell.starts_with('#')) return 0;
  return read_size_cell(cell, unit);
}

// "GET /index.html HTTP/1.1" has the method get. Empty for anything else, such as a malformed request in a log.
std::string http_method(std::string_view cell) {
  const std::string method = ascii::lower(cell.substr(0, cell.find(" /")));
  return is_one_of("get head post put delete patch options connect trace", method) ? method : "";
}

// Empty if it was not recorded.
Read<std::string> read_arrival_operation(std::string_view cell, std::span<const std::string> verbatim) {
  if (std::ranges::find(verbatim, cell) != verbatim.end()) return std::string(cell);
  if (is_missing_value(cell) && !read_name(cell) && !cell.starts_with('#')) return std::string();
  if (std::string method = http_method(cell); !method.empty()) return method;
  std::string name = ascii::lower(cell);
  std::ranges::replace(name, '_', '-');
  return read_name(name);
}

class TraceReader {
 public:
  TraceReader(LogTable& log, std::optional<TimeUnit> unit) : log_(log), table_(log.table), given_unit_(unit) {}

  Read<Trace> read(std::span<const std::string> verbatim) {
    if (const auto found = find_columns(); !found) return tl::unexpected(found.error());
    const std::size_t time = time_.value_or(0);
    auto columns = log_.read(
        std::array{time, size_.value_or(time), operation_.value_or(time), date_.value_or(duration_.value_or(time))});
    if (!columns) return tl::unexpected(columns.error());
    TableColumn &times = (*columns)[0], &sizes = (*columns)[1];
    const TableColumn &operations = (*columns)[2], &dates = (*columns)[3];
    if (!size_) sizes = {};
    if (const auto done = normalize_numbers(table_, std::array{&times, &sizes}); !done)
      return tl::unexpected(done.error());
    for (std::size_t i = 0; date_ && i < times.cells.size(); ++i)
      if (is_time_of_day(times.cells[i])) times.cells[i] = dates.cells[i] + " " + times.cells[i];

    if (times.cells.empty()) return Trace();
    trace_.arrivals.resize(times.cells.size());
    if (const auto done = read_times(times, table_.headings()[time]); !done) return tl::unexpected(done.error());
    for (std::size_t i = 0; i < times.cells.size(); ++i) {
      const auto size = size_ ? read_arrival_size(sizes.cells[i], table_.headings()[*size_].unit) : 0;
      if (!size) return table_.error(times.lines[i], "size: " + size.error().text);
      const std::string_view request = operation_ ? std::string_view(operations.cells[i]) : "";
      auto operation = log_.is_plain() ? read_arrival_operation(request, verbatim)
                                       : http_method(request.substr(0, request.find(' ')));
      if (!operation) return table_.error(times.lines[i], "operation: " + operation.error().text);
      trace_.arrivals[i].size = *size;
      trace_.arrivals[i].operation = *std::move(operation);
    }
    if (!log_.is_plain() && log_.column.empty() && std::ranges::all_of(times.cells, is_whole_second))
      spread_within_seconds();
    if (duration_ && log_.has_durations)
      if (const auto done = subtract_durations((*columns)[3]); !done) return tl::unexpected(done.error());
    start_at_first_arrival();
    return std::move(trace_);
  }

 private:
  using Done = tl::expected<void, ValueError>;

  static bool is_time_of_day(std::string_view cell) {
    return cell.substr(ascii::leading_digits(cell)).starts_with(':');
  }

  static bool is_whole_second(const std::string& cell) {
    constexpr std::size_t kUnixSecondsDigits = 10;
    return cell.find_first_of(".,") == std::string::npos &&
           (looks_like_timestamp(cell) || cell.size() == kUnixSecondsDigits);
  }

  Done find_column(std::string_view names, std::optional<std::size_t>& column) const {
    const std::vector<ColumnHeading>& headings = table_.headings();
    for (const std::string_view name : words(names)) {
      for (std::size_t i = 0; i < headings.size(); ++i) {
        if (column_name(headings[i]) != name) continue;
        if (column) return table_.error(table_.header_line(), fmt::format("duplicate column '{}'", name));
        column = i;
      }
      if (column) return {};
    }
    return refuse_misspelling(words(names).front());
  }

  // Other columns are ignored, so a misspelt one would be lost silently. "site" is not a misspelling of "size".
  Done refuse_misspelling(std::string_view name) const {
    for (const ColumnHeading& heading : table_.headings()) {
      const std::string given = heading.name();
      const bool is_other_word =
          given == "operator" || (given.size() == 4 && !std::ranges::is_permutation(given, name));
      if (name != "date" && !is_other_word && given.starts_with(name[0]) && !nearest_name(given, {name}).empty())
        return table_.error(table_.header_line(),
                            fmt::format("unknown column {} (did you mean '{}'?)", in_quotes(heading.text), name));
    }
    return {};
  }

  Done find_log_columns() {
    const LogFormat& format = *log_.format;
    if (!time_ && format.time_is_end) duration_ = log_.find(format.durations);
    if (!time_) time_ = log_.find(format.time);
    size_ = log_.find(format.size);
    operation_ = log_.find(format.operation);
    if (time_) return {};
    return log_.refuse("cannot tell which column holds the times: add column=NAME; " + columns_text(table_));
  }

  Done find_columns() {
    const auto chosen = log_.chosen_column();
    if (!chosen) return tl::unexpected(chosen.error());
    time_ = *chosen;
    if (!log_.is_plain()) return find_log_columns();
    const Done found = (time_ ? Done() : find_column(kTimeNames, time_))
                           .and_then([&] { return find_column(kSizeNames, size_); })
                           .and_then([&] { return find_column(kOperationNames, operation_); })
                           .and_then([&] { return find_column("date", date_); });
    if (size_ == time_) size_.reset();
    if (date_ == time_) date_.reset();
    if (!found || time_) return found;
    if (table_.has_header())
      return table_.error(table_.header_line(),
                          "the column 'time' is missing: choose another with column=NAME; " + columns_text(table_));
    if (table_.headings().size() == 1) return {};
    return table_.error(table_.header_line(),
                        "the header is missing: name the columns, as in time,size,operation, or add column=NUMBER");
  }

  Done read_times(const TableColumn& times, const ColumnHeading& heading) {
    // nginx's $msec is in seconds.
    auto unit = time_unit_of(table_, !log_.is_plain() && heading.text == "msec" ? ColumnHeading("") : heading);
    if (given_unit_ && unit.value_or(std::nullopt).value_or(*given_unit_) != *given_unit_)
      return table_.error(table_.header_line(),
                          fmt::format("unit= contradicts the heading {}", in_quotes(heading.text)));
    if (given_unit_ && std::ranges::none_of(times.cells, is_plain_number))
      return table_.error(times.lines[0], "unit= applies only to times that are plain numbers: remove it");
    if (given_unit_) unit = given_unit_;
    // Tools, and tables of end times, list requests in another order than that of these times.
    const bool may_be_unordered = !log_.is_plain() || std::ranges::count(heading.words, "end") > 0;
    std::int64_t previous = 0;
    for (std::size_t i = 0; i < times.cells.size(); ++i) {
      const std::string& cell = times.cells[i];
      auto time = read_arrival_time(cell, unit.value_or(std::nullopt));
      const bool is_elapsed = time && time->kind == LogTime::Kind::elapsed;
      if (!unit && is_elapsed && is_plain_number(cell)) return table_.error(table_.header_line(), unit.error());
      if (is_elapsed && is_one_of("date datetime", heading.name()))
        time = because("a spreadsheet's day number is not supported: format the column as 2024-03-01 12:00:00");
      if (time && i > 0 && time->kind != kind_)
        time = because(
            fmt::format("it is not the same kind of time as {} in line {}", in_quotes(times.cells[0]), times.lines[0]));
      if (!time)
        return table_.error(
            times.lines[i],
            "time: " + unexpected("a time such as 150ms, a number of seconds or a timestamp", cell, time.error()).text);
      kind_ = time->kind;
      // Only UTC can be sorted safely: other times may be intervals, or cross midnight or a change of daylight saving.
      const bool can_sort =
          kind_ == LogTime::Kind::universal || (may_be_unordered && kind_ != LogTime::Kind::time_of_day);
      if (i > 0 && time->nanoseconds < previous && !can_sort)
        return table_.error(times.lines[i],
                            fmt::format("expected times in order, found {} after {}: sort the rows by time",
                                        in_quotes(cell), in_quotes(times.cells[i - 1])));
      previous = time->nanoseconds;
      trace_.arrivals[i].at = Duration::nanoseconds(time->nanoseconds);
    }
    log_.report.input.column = heading.text;
    log_.report.input.unit = unit_text(times.cells.front(), unit.value_or(std::nullopt));
    return {};
  }

  std::string unit_text(const std::string& cell, std::optional<TimeUnit> unit) const {
    if (kind_ == LogTime::Kind::time_of_day) return "time of day";
    if (looks_like_timestamp(cell)) return kind_ == LogTime::Kind::local ? "local date and time" : "date and time";
    if (!is_plain_number(cell)) return kUnitInEachValue;
    if (kind_ == LogTime::Kind::elapsed) return std::string(time_unit_text(unit.value_or(TimeUnit())));
    const int exponent = unix_exponent(read_seconds(cell, {}).value_or(0)).value_or(0);
    return fmt::format("Unix time in {}", time_unit_text({exponent, 1}));
  }

  // Otherwise all requests of a second would arrive as one burst, which the server never saw.
  void spread_within_seconds() {
    std::map<Duration, std::vector<Trace::Arrival*>> seconds;
    for (Trace::Arrival& arrival : trace_.arrivals) seconds[arrival.at].push_back(&arrival);
    for (const auto& [second, arrivals] : seconds)
      for (std::int64_t i = 0; Trace::Arrival * arrival : arrivals)
        arrival->at = second + Duration::nanoseconds(i++ * 1'000'000'000 / std::ssize(arrivals));
    if (seconds.size() < trace_.arrivals.size())
      log_.report.input.notes.emplace_back("the requests of each whole second are spread evenly over it");
  }

  Done subtract_durations(TableColumn& durations) {
    const std::size_t position = duration_.value_or(0);
    const ColumnHeading& heading = table_.headings()[position];
    const auto unit = find_time_unit(heading.unit.empty() ? log_.unit_of(position, durations) : heading.unit);
    if (!unit) return {};
    if (const auto done = normalize_numbers(table_, std::array{&durations}); !done) return done;
    for (std::size_t i = 0; i < durations.cells.size(); ++i) {
      for (const std::string_view attempt : attempt_durations(durations.cells[i])) {
        const auto seconds = read_seconds(attempt, *unit);
        if (!seconds || *seconds < 0 || *seconds > 1e8)
          return table_.error(durations.lines[i], unexpected("the duration of the request", durations.cells[i]).text);
        trace_.arrivals[i].at -= Duration::from_seconds(*seconds);
      }
    }
    log_.report.input.notes.push_back(fmt::format("arrival = logged end - {}", heading.text));
    return {};
  }

  void start_at_first_arrival() {
    std::ranges::stable_sort(trace_.arrivals, {}, &Trace::Arrival::at);
    const Duration start = trace_.arrivals.front().at;
    if (kind_ == LogTime::Kind::elapsed && start >= Duration()) return;
    for (Trace::Arrival& arrival : trace_.arrivals) arrival.at -= start;
  }

  LogTable& log_;
  const Table& table_;
  const std::optional<TimeUnit> given_unit_;
  std::optional<std::size_t> time_, size_, operation_, date_, duration_;
  LogTime::Kind kind_ = LogTime::Kind::elapsed;
  Trace trace_;
};

Read<InputReport> parse_trace(const std::string& name, std::string bytes, std::string_view column,
                              std::optional<TimeUnit> unit, std::span<const std::string> operations) {
  auto log = LogTable::open(name, std::move(bytes), "arrivals", column, names_time);
  if (!log) return tl::unexpected(log.error());
  const LogFormat& format = *log->format;
  if (!format.no_arrivals.empty()) return log->refuse(format.no_arrivals);
  if (format.read_arrivals != nullptr && (unit || !column.empty()))
    return log->refuse("its arrivals follow from its request counts: remove column= and unit=");
  auto trace = log->table.first_row().cells.empty() ? log->table.read({}).map([](const auto&) { return Trace(); })
               : format.read_arrivals != nullptr    ? format.read_arrivals(*log)
                                                    : TraceReader(*log, unit).read(operations);
  if (!trace) return tl::unexpected(trace.error());
  if (trace->arrivals.empty())
    return tl::unexpected(ValueError{fmt::format("{} contains no arrivals", in_quotes(name))});
  InputReport& report = log->report;
  report.input.count = trace->arrivals.size();
  report.input.low = trace->arrivals.front().at;
  report.input.high = trace->arrivals.back().at;
  report.trace = std::make_shared<const Trace>(*std::move(trace));
  return std::move(report);
}

}  // namespace

Read<std::shared_ptr<const Trace>> DataFiles::trace(const FileColumn& source) const {
  const auto unit = read_unit_argument(source.unit);
  if (!unit) return tl::unexpected(unit.error());
  const auto parse = [&](const std::string& name, std::string bytes) {
    return parse_trace(name, std::move(bytes), source.column, *unit, operations_);
  };
  const std::string options = fmt::format("{}/{}/{}", source.unit, source.column, fmt::join(operations_, "\n"));
  auto report = read_table_file<InputReport>(directory_, source.file, options, parse);
  if (!report) return tl::unexpected(report.error());
  report->input.file = source.file;
  InputCollector::add(*report);
  return report->trace;
}

}  // namespace orrery
