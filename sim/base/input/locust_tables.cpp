// Source: StatsCSV and StatsCSVFileWriter in locust/stats.py.
#include "base/input/locust_tables.h"

#include <algorithm>
#include <array>
#include <cmath>

#include <fmt/format.h>

#include "base/input/percentiles.h"

namespace orrery {
namespace {

bool is_locust_total(const std::string& type, const std::string& name) {
  return type.empty() && (name == "Aggregated" || name.empty());
}

Read<double> locust_number(const LogTable& log, const TableColumn& column, std::size_t row) {
  constexpr double kLargest = 4e9;  // also a Unix time in seconds
  const auto number = read_number(column.cells[row]);
  if (number && *number >= 0 && *number <= kLargest) return *number;
  return log.table.error(column.lines[row], unexpected("a number from 0 to 4e9", column.cells[row]).text);
}

// Locust reports nothing between the minimum and the median. A quantile halfway brings the mean as near to `mean` as it
// can, because the mean decides a server's utilisation.
void fit_mean(std::vector<QuantilePoint>& quantiles, double mean) {
  double missing = mean;
  for (std::size_t i = 1; i < quantiles.size(); ++i)
    missing -=
        (quantiles[i].fraction - quantiles[i - 1].fraction) * (quantiles[i].seconds + quantiles[i - 1].seconds) / 2;
  const QuantilePoint low = quantiles[0], high = quantiles[1];
  if (high.fraction == 0) return;
  const double seconds = (low.seconds + high.seconds) / 2 + 2 * missing / high.fraction;
  quantiles.insert(quantiles.begin() + 1, {high.fraction / 2, std::clamp(seconds, low.seconds, high.seconds)});
}

}  // namespace

Read<std::vector<bool>> select_locust_totals(LogTable& log) {
  const auto columns = log.read_all({"type", "name", "totalrequestcount requestcount"});
  if (!columns) return tl::unexpected(columns.error());
  const std::vector<std::string>&types = (*columns)[0].cells, &names = (*columns)[1].cells;
  std::vector<bool> selected(names.size());
  for (std::size_t i = 0; i < names.size(); ++i)
    selected[i] = is_locust_total(types[i], names[i]) && (*columns)[2].cells[i] != "0";
  if (std::ranges::count(selected, true) == 0) return log.refuse("no row named Aggregated counts a request");
  log.report.input.notes.emplace_back("only Aggregated rows");
  if (!log.column.empty())
    log.report.warnings.emplace_back(
        "this column holds statistics of many requests, which vary less than single requests do; PREFIX_stats.csv "
        "without column= gives their distribution");
  return selected;
}

Read<Trace> read_locust_arrivals(LogTable& log) {
  constexpr double kArrivalsMax = 2e7;
  const auto columns = log.read_all({"type", "name", "timestamp", "totalrequestcount"});
  if (!columns) return tl::unexpected(columns.error());
  const TableColumn &times = (*columns)[2], &counts = (*columns)[3];
  struct Interval {
    double begin = 0, end = 0, requests = 0;
  };
  std::vector<Interval> intervals;
  double count_before = 0, total = 0;
  for (std::size_t i = 0; i < times.cells.size(); ++i) {
    if (!is_locust_total((*columns)[0].cells[i], (*columns)[1].cells[i])) continue;
    const auto time = locust_number(log, times, i), count = locust_number(log, counts, i);
    if (!time || !count) return tl::unexpected((time ? count : time).error());
    const double begin = intervals.empty() ? *time - 1 : intervals.back().end;
    if (*time < begin) return log.table.error(times.lines[i], "expected times in order: sort the rows by time");
    if (*time > begin) intervals.push_back({begin, *time, 0});
    // The count starts again after --reset-stats.
    const double added = std::floor(*count < count_before ? *count : *count - count_before);
    intervals.back().requests += added;
    count_before = *count;
    if (total += added; total > kArrivalsMax)
      return log.table.error(times.lines[i], fmt::format("more than {} requests: remove the later rows", kArrivalsMax));
  }
  if (total == 0) return log.refuse("no row named Aggregated counts a request");
  // A history whose first rows were removed begins with the requests of all those rows.
  const auto later = std::ranges::max_element(intervals.begin() + 1, intervals.end(), {}, &Interval::requests);
  if (later != intervals.end() && later->requests > 0 && intervals.front().requests > 2 * later->requests) {
    log.report.warnings.push_back(
        fmt::format("left out the {} requests before its first row", intervals.front().requests));
    intervals.erase(intervals.begin());
  }
  const double start = std::ranges::find_if(intervals, [](const Interval& one) { return one.requests > 0; })->begin;
  Trace trace;
  for (const auto& [begin, end, requests] : intervals)
    for (std::int64_t i = 0; i < static_cast<std::int64_t>(requests); ++i)
      trace.arrivals.push_back(
          {Duration::from_seconds(begin - start + (end - begin) * static_cast<double>(i) / requests), 0, {}});
  log.report.input.rows = times.cells.size();
  log.report.input.column = "Timestamp";
  log.report.input.unit = "Unix time in s";
  log.report.input.notes.emplace_back("the requests of each Aggregated row are spread evenly since the row before");
  return trace;
}

Read<std::vector<double>> read_locust_percentiles(LogTable& log, std::optional<TimeUnit> unit) {
  if (unit && unit != find_time_unit("ms")) return log.refuse("its unit is ms: remove unit=");
  std::vector<std::pair<double, std::size_t>> points;  // fraction, column
  for (std::size_t i = 0; i < log.table.headings().size(); ++i) {
    const std::string& heading = log.table.headings()[i].text;
    if (is_named(log.table.headings()[i], "Min Response Time")) points.emplace_back(0, i);
    if (const double fraction = read_percent(heading).value_or(0); fraction > 0 && fraction < 1)
      points.emplace_back(fraction, i);
  }
  if (const auto maximum = log.find("maxresponsetime")) points.emplace_back(1, *maximum);
  std::ranges::sort(points);
  if (points.size() < 3 || points.front().first != 0 || points.back().first != 1)
    return log.refuse("it needs the columns Min Response Time and Max Response Time, and percentiles such as 95%");
  std::vector<std::size_t> positions;
  positions.reserve(points.size() + 1);
  for (const auto& point : points) positions.push_back(point.second);
  const auto average = log.find("averageresponsetime");
  if (average) positions.push_back(*average);
  auto columns = log.read(positions);
  if (!columns) return tl::unexpected(columns.error());
  std::vector<QuantilePoint> quantiles;
  std::optional<double> mean;
  for (TableColumn& column : *columns) {
    if (const auto done = normalize_numbers(log.table, std::array{&column}); !done) return tl::unexpected(done.error());
    const auto milliseconds = locust_number(log, column, column.cells.size() - 1);
    if (!milliseconds) return tl::unexpected(milliseconds.error());
    // Locust rounds the percentiles, so one may lie below the minimum.
    const double least = quantiles.empty() ? 0 : quantiles.back().seconds;
    if (quantiles.size() < points.size())
      quantiles.push_back({points[quantiles.size()].first, std::max(*milliseconds / 1000, least)});
    else
      mean = *milliseconds / 1000;
  }
  if (mean) fit_mean(quantiles, *mean);
  log.report.input.unit = "ms";
  log.report.input.notes.emplace_back("interpolated between the minimum and the percentiles");
  return interpolated_samples(quantiles, 10000);  // resolves 99.99%
}

}  // namespace orrery
