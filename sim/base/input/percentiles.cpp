// Sources: outputPercentileDistribution of HdrHistogram, and print_hdr_latency in wrk2's wrk.c.
#include "base/input/percentiles.h"

#include <algorithm>
#include <array>
#include <cmath>

#include <fmt/format.h>

namespace orrery {
namespace {

struct PercentileRow {
  double seconds = 0, fraction = 0;
  double count = 0;  // of the values up to this one
};

// The rows of the file's first distribution.
Read<std::vector<PercentileRow>> read_percentile_rows(LogTable& log, TimeUnit unit) {
  auto columns = log.read_all({"value", "percentile", "totalcount"});
  if (!columns) return tl::unexpected(columns.error());
  TableColumn &values = (*columns)[0], &fractions = (*columns)[1], &counts = (*columns)[2];
  if (const auto done = normalize_numbers(log.table, std::array{&values, &fractions, &counts}); !done)
    return tl::unexpected(done.error());
  std::vector<PercentileRow> rows;
  PercentileRow last;
  for (std::size_t i = 0; i < values.cells.size(); ++i) {
    const PercentileRow row{read_seconds(values.cells[i], unit).value_or(-1),
                            read_number(fractions.cells[i]).value_or(-1),
                            static_cast<double>(read_integer(counts.cells[i]).value_or(-1))};
    if (last.fraction == 1 && row.fraction == 0) {
      log.report.warnings.push_back(
          fmt::format("only its first distribution is used; another begins in line {}", values.lines[i]));
      break;
    }
    const auto refuse = [&](std::string_view expected, const TableColumn& column) {
      return log.table.error(column.lines[i], unexpected(expected, column.cells[i]).text);
    };
    if (row.seconds < last.seconds || row.seconds > 1e9) return refuse("ascending values from 0 to 30 years", values);
    if (row.fraction < last.fraction || row.fraction > (i == 0 ? 0 : 1))
      return refuse("percentiles that ascend from 0 to 1", fractions);
    if (row.count < last.count) return refuse("ascending whole numbers as TotalCount", counts);
    rows.push_back(last = row);
  }
  if (last.fraction == 1) return rows;
  return log.table.error(rows.empty() ? 1 : values.lines.back(),
                         "the distribution ends before the percentile 1: the file is incomplete");
}

}  // namespace

std::vector<double> interpolated_samples(const std::vector<QuantilePoint>& quantiles, int count) {
  std::vector<double> samples;
  std::size_t above = 1;
  for (int i = 0; i < count; ++i) {
    const double fraction = (i + 0.5) / count;
    while (quantiles[above].fraction < fraction) ++above;
    const QuantilePoint &low = quantiles[above - 1], &high = quantiles[above];
    samples.push_back(low.seconds +
                      (high.seconds - low.seconds) * (fraction - low.fraction) / (high.fraction - low.fraction));
  }
  return samples;
}

Read<std::vector<double>> read_hdr_percentiles(LogTable& log, std::optional<TimeUnit> unit) {
  const auto stated = find_time_unit(log.table.headings()[log.find("value").value_or(0)].unit);
  if (stated && unit && stated != unit)
    return log.refuse(fmt::format("its unit is {}: remove unit=", time_unit_text(*stated)));
  if (!stated && !unit)
    log.report.warnings.emplace_back("its header names no unit, so ms is assumed: add unit=ms, unit=us or unit=ns");
  const TimeUnit used = unit.value_or(stated.value_or(TimeUnit{.exponent = -3}));
  const auto rows = read_percentile_rows(log, used);
  if (!rows) return tl::unexpected(rows.error());
  const double total = rows->back().count;
  std::vector<QuantilePoint> quantiles{{0, rows->front().seconds}};
  // A row's value holds from the rank of its percentile to the rank of its count.
  for (double before = 0; const PercentileRow& row : *rows) {
    if (row.count < before + 1) continue;
    for (const double rank : {std::clamp(std::ceil(row.fraction * total), before + 1, row.count), row.count})
      quantiles.push_back({(rank - 0.5) / total, row.seconds});
    before = row.count;
  }
  quantiles.push_back({1, rows->back().seconds});
  log.report.input.rows = rows->size();
  log.report.input.unit = time_unit_text(used);
  log.report.input.notes.emplace_back("interpolated between the percentiles");
  return interpolated_samples(quantiles, static_cast<int>(std::min(total, 1e6)));
}

}  // namespace orrery
