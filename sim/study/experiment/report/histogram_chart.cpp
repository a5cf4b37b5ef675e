#include <numeric>

#include "study/experiment/report/chart.h"
#include "study/experiment/report/figure.h"

namespace orrery::experiment {

namespace {

// The share of the samples at or below the middle of each bucket.
std::vector<charts::Point> cumulative_steps(const Histogram& histogram) {
  std::vector<charts::Point> steps;
  double seen = 0;
  for (const auto& [low, high, count] : histogram.buckets()) {
    seen += static_cast<double>(count);
    steps.push_back({static_cast<double>(std::midpoint(high, low)), seen / static_cast<double>(histogram.count())});
  }
  return steps;
}

// Adds a range of quantiles of the positive samples.
void add_quantile_range(Extent& extent, const Histogram& histogram, Interval quantiles) {
  double zeros = 0;
  for (const auto& [value, share] : cumulative_steps(histogram)) {
    if (value == 0) {
      zeros = share;
      continue;
    }
    const double quantile = (share - zeros) / (1 - zeros);
    if (quantile >= quantiles.low) extent.add(value);
    if (quantile >= quantiles.high) return;
  }
}

}  // namespace

charts::Diagram draw_chart(const HistogramChart& chart) {
  // Outside these quantiles a curve is almost flat.
  const Interval shown = chart.is_tail ? Interval{0.25, 1} : Interval{0.02, 0.995};
  Extent extent;
  double samples = 10;
  for (const Histogram& histogram : chart.histograms) {
    samples = std::max(samples, static_cast<double>(histogram.count()));
    add_quantile_range(extent, histogram, shown);
  }
  if (extent.is_empty()) return {};
  const Scale shares = chart.is_tail ? share_scale("samples above the value", 0.5 / samples)
                                     : share_scale("samples at or below the value");
  const auto draw = [&](const EncodedSeries& series, const PanelAxes& axes) {
    std::vector<charts::Point> steps = cumulative_steps(chart.histograms[series.index]);
    if (chart.is_tail)
      for (charts::Point& step : steps) step.y = 1 - step.y;
    return charts::Shapes{charts::line(step_path(chart.is_tail ? 1 : 0, steps, axes), series.stroke, kCurveWidth)};
  };
  return draw_figure({chart.title, logarithmic_scale(chart.title, chart.unit, extent), shares, chart.encoding}, draw);
}

}  // namespace orrery::experiment
