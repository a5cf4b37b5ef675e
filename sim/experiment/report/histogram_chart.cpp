#include <numeric>

#include <fmt/format.h>

#include "experiment/report/chart.h"
#include "experiment/report/svg.h"

namespace orrery::experiment {

namespace {

// The axes clamp, so the value 0 lies on the left edge and a tail ends on the bottom edge.
std::string histogram_path(const Histogram& histogram, bool is_tail, const svg::Axis& x, const svg::Axis& y,
                           double divisor) {
  std::string path;
  double seen = 0;
  for (const auto& [low, high, count] : histogram.buckets()) {
    const double at = x.at(static_cast<double>(std::midpoint(high, low)) / divisor);
    if (path.empty()) path = fmt::format("M{:.1f} {:.1f}", at, y.at(is_tail ? 1 : 0));
    seen += static_cast<double>(count);
    const double share = seen / static_cast<double>(histogram.count());
    path += fmt::format("H{:.1f}V{:.1f}", at, y.at(is_tail ? 1 - share : share));
    if (is_tail && at == x.at(0)) path = fmt::format("M{:.1f} {:.1f}", at, y.at(1 - share));
  }
  return path;
}

}  // namespace

std::string svg_of(const HistogramChart& chart) {
  using namespace svg;
  constexpr double kPlotLeft = 76, kPlotRight = kWidth - 24, kPlotTop = 40, kPlotBottom = 310;
  Extent extent;
  double samples = 10;
  for (const Histogram& histogram : chart.histograms) {
    samples = std::max(samples, static_cast<double>(histogram.count()));
    const std::int64_t start = chart.is_tail ? histogram.quantile({1, 4}) : 0;  // below it, a tail is almost flat
    for (const HistogramBucket& bucket : histogram.buckets())
      if (bucket.low > 0 && bucket.high >= start) extent.add(static_cast<double>(bucket.low));
  }
  if (extent.low > extent.high) return {};
  const DisplayUnit unit = display_unit(chart.unit, std::sqrt(extent.low * extent.high));
  const double margin = extent.high < 4 * extent.low ? 2.3 : 1.2;  // wide enough for two ticks
  const Axis x(extent.low / margin / unit.divisor, extent.high * margin / unit.divisor, kPlotLeft, kPlotRight, true);
  const Axis y(chart.is_tail ? 0.5 / samples : 0, 1, kPlotBottom, kPlotTop, chart.is_tail);

  std::string body = text_at(16, 22, chart.is_tail ? "samples above the value" : "samples at or below the value");
  for (const double tick : y.ticks()) {
    const int decimals = tick > 0 ? std::max(0, static_cast<int>(std::ceil(-std::log10(100 * tick) - 1e-9))) : 0;
    body += line(kPlotLeft, y.at(tick), kPlotRight, y.at(tick), kHairline, 1);
    body += text_at(kPlotLeft - 8, y.at(tick) + 4, fmt::format("{:.{}f}%", 100 * tick, decimals), "end", kQuiet);
  }
  for (const double tick : x.ticks()) {
    body += line(x.at(tick), kPlotTop, x.at(tick), kPlotBottom + 4, kHairline, 1);
    body += text_at(x.at(tick), kPlotBottom + 18, tick_text(tick), "middle", kQuiet);
  }
  body += text_at((kPlotLeft + kPlotRight) / 2, kPlotBottom + kBottom - 8,
                  axis_title(fitted(chart.title, kWidth - 140), unit.symbol), "middle");
  for (std::size_t i = 0; i < chart.histograms.size(); ++i)
    body += curve(histogram_path(chart.histograms[i], chart.is_tail, x, y, unit.divisor),
                  stroke_of(i, chart.histograms.size()));
  return document_with_legend(kPlotBottom + kBottom, chart.title, body, chart.names);
}

}  // namespace orrery::experiment
