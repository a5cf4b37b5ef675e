// The charts of a report, as shapes. Values are in base units. A chart without anything to show has no shapes.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "parts/kit/histogram.h"
#include "parts/kit/metric.h"
#include "study/experiment/analysis/statistics.h"
#include "study/experiment/report/encoding.h"

namespace orrery::experiment {

// A published quantile: x is its value, y its share of the runs.
struct PublishedMark {
  double x = 0, y = 0;
};

// The cumulative distribution of each level.
struct SpreadCurve {
  std::vector<double> sorted;  // ascending
  std::vector<PublishedMark> marks;
};
struct SpreadChart {
  std::string title;  // of the x axis: "leaderless time of server"
  MetricUnit unit = MetricUnit::count;
  std::vector<SpreadCurve> curves;
  Encoding encoding;
};
charts::Diagram draw_chart(const SpreadChart& chart);

// A curve for each histogram, over a logarithmic axis.
struct HistogramChart {
  std::string title;
  MetricUnit unit = MetricUnit::count;
  std::span<const Histogram> histograms;
  Encoding encoding;
  bool is_tail = false;  // the share above each value, also on a logarithmic axis, instead of the CDF
};
charts::Diagram draw_chart(const HistogramChart& chart);

// A mean over seeds.
struct ChartMean {
  std::optional<Estimate> mean = {};  // nothing: no run has a finite value
  bool is_partial = false;            // some runs have no finite value
  std::string note = {};              // what became of those: "never", "35 without value"
  std::optional<double> published = {};
  std::optional<Interval> spread = {};  // of the single runs
};

struct ChartRow {
  std::string name;
  std::vector<ChartMean> means = {};
};

// One row for each level, with one mean.
struct MeansChart {
  std::string title;
  MetricUnit unit = MetricUnit::count;
  std::vector<ChartRow> rows = {};
};
charts::Diagram draw_chart(const MeansChart& chart);

// A mean for each row and column: a line for each row, or a heat map.
struct GridChart {
  std::string title;
  MetricUnit unit = MetricUnit::count;
  std::string column_title = {}, column_unit = {};
  std::vector<std::string> columns = {};
  std::vector<double> positions = {};  // of the columns, ascending; empty if they are not numbers
  std::vector<ChartRow> rows = {};
  std::vector<Dimension> row_factors = {};  // each combination of their values is a row of the heat map
  Encoding encoding = {};                   // of the rows as lines
  bool is_time = false;

  std::size_t lines_per_panel() const { return encoding.facets.front().series.size(); }
  // As bands over time, and otherwise as bars. Too many of them would hide the lines.
  bool shows_intervals() const {
    const std::size_t max_bands = encoding.facets.size() > 1 ? 3 : 7;
    return lines_per_panel() <= (is_time ? max_bands : 16);
  }
};
charts::Diagram line_chart(const GridChart& chart);
charts::Diagram heat_map(const GridChart& chart);

}  // namespace orrery::experiment
