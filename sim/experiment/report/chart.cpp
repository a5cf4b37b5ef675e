#include "experiment/report/chart.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "experiment/report/svg.h"

namespace orrery::experiment {

namespace {

std::string step_path(const std::vector<double>& sorted, const svg::Axis& x, const svg::Axis& y, double divisor) {
  std::string path;
  double drawn_x = -1, drawn_y = -1;
  for (std::size_t k = 0; k < sorted.size() && std::isfinite(sorted[k]); ++k) {
    const double px = x.at(sorted[k] / divisor),
                 py = y.at(static_cast<double>(k + 1) / static_cast<double>(sorted.size()));
    if (path.empty()) path = fmt::format("M{:.1f} {:.1f}", px, y.at(0));
    // Skip steps that are too small to see.
    if (k + 1 < sorted.size() && std::fabs(px - drawn_x) < 0.4 && std::fabs(py - drawn_y) < 0.4) continue;
    path += fmt::format("H{:.1f}V{:.1f}", px, py);
    drawn_x = px, drawn_y = py;
  }
  return path;
}

std::string mean_label(MetricUnit unit, const ChartMean& one) {
  if (!one.mean) return one.note;
  std::string text = estimate_text(unit, *one.mean);
  if (one.is_partial) return fmt::format("{}; {}", text, one.note);
  return NumberFormat(unit, *one.mean).has_interval() ? fmt::format("{} ({})", text, interval_text(unit, *one.mean))
                                                      : text;
}

}  // namespace

std::string svg_of(const SpreadChart& chart) {
  using namespace svg;
  constexpr double kHeight = 360, kMaxName = 220;
  Extent extent;
  double names = 0;
  bool has_marks = false;
  for (const SpreadCurve& one : chart.curves) {
    names = std::clamp(text_width(one.name), names, kMaxName);
    for (const double figure : one.sorted) extent.add(figure);
    for (const PublishedMark& mark : one.marks) extent.add(mark.x);
    has_marks = has_marks || !one.marks.empty();
  }
  if (!extent.has_width()) return {};
  const auto [low, high] = extent;
  const bool is_logarithmic = low > 0 && high / low > 20;
  const DisplayUnit unit = display_unit(chart.unit, is_logarithmic ? std::sqrt(low * high) : high);
  const Extent bounds = is_logarithmic ? Extent{low / 1.1, high * 1.1} : extent.padded(chart.unit);
  const double right = kWidth - std::max(names, has_marks ? 60.0 : 0.0) - 62;
  const Axis x(bounds.low / unit.divisor, bounds.high / unit.divisor, kLeft, right, is_logarithmic);
  const Axis y(0, 1, kHeight - kBottom, kTop);

  std::string body;
  for (const double share : {0.0, 0.25, 0.5, 0.75, 1.0}) {
    body += line(kLeft, y.at(share), right, y.at(share), kHairline, 1);
    body += text_at(kLeft - 8, y.at(share) + 4, fmt::format("{:.0f}%", 100 * share), "end", kQuiet);
  }
  for (const double tick : x.ticks()) {
    body += line(x.at(tick), y.at(0), x.at(tick), y.at(0) + 4, kQuiet, 1);
    body += text_at(x.at(tick), y.at(0) + 18, tick_text(tick), "middle", kQuiet);
  }
  body += text_at((kLeft + right) / 2, kHeight - 8, axis_title(fitted(chart.title, right - 40), unit.symbol), "middle");
  body += vertical_text(16, (y.at(0) + y.at(1)) / 2, "fraction of runs");

  for (std::size_t i = 0; i < chart.curves.size(); ++i) {
    const Stroke stroke = stroke_of(i);
    body += curve(step_path(chart.curves[i].sorted, x, y, unit.divisor), stroke);
    const double at = kTop + 8 + 20 * static_cast<double>(i);
    body += line(right + 14, at, right + 40, at, stroke.color, 1.8, stroke.dashes);
    body += text_at(right + 46, at + 4, fitted(chart.curves[i].name, kMaxName));
  }
  for (std::size_t i = 0; i < chart.curves.size(); ++i)
    for (const PublishedMark& mark : chart.curves[i].marks)
      body += diamond(x.at(mark.x / unit.divisor), y.at(mark.y), stroke_of(i).color);
  if (has_marks) {
    const double at = kTop + 8 + 20 * static_cast<double>(chart.curves.size());
    body += diamond(right + 27, at, kQuiet) + text_at(right + 46, at + 4, "published", "start", kQuiet);
  }
  return document(kHeight, chart.title, body);
}

std::string svg_of(const MeansChart& chart) {
  using namespace svg;
  constexpr double kRow = 30, kMaxName = 240;
  Extent extent;
  double names = 0, labels = 0;
  bool has_gap = false;
  for (const ChartRow& row : chart.rows) {
    const ChartMean& one = row.means.front();
    names = std::clamp(text_width(row.name), names, kMaxName);
    labels = std::max(labels, text_width(mean_label(chart.unit, one)));
    has_gap = has_gap || !one.mean;
    if (one.mean) extent.add(one.mean->value), extent.add(one.mean->interval);
    if (one.published) extent.add(*one.published);
  }
  if (!extent.has_width() && !(has_gap && extent.low <= extent.high)) return {};
  const DisplayUnit unit = display_unit(chart.unit, extent.high);
  const Extent bounds = extent.padded(chart.unit);
  const double left = names + 24, right = kWidth - std::min(labels, 280.0) - 20;
  const double bottom = kTop + kRow * static_cast<double>(chart.rows.size());
  const Axis x(bounds.low / unit.divisor, bounds.high / unit.divisor, left, right);
  const auto at = [&](double value) { return x.at(value / unit.divisor); };
  std::string body;
  for (const double tick : x.ticks()) {
    body += line(x.at(tick), kTop, x.at(tick), bottom, kHairline, 1);
    body += text_at(x.at(tick), bottom + 18, tick_text(tick), "middle", kQuiet);
  }
  for (std::size_t i = 0; i < chart.rows.size(); ++i) {
    const ChartMean& one = chart.rows[i].means.front();
    const std::string color = stroke_of(chart.rows.size() <= kStrokeCount ? i : 0).color;
    const double y = kTop + kRow * (static_cast<double>(i) + 0.5);
    body += text_at(left - 10, y + 4, fitted(chart.rows[i].name, kMaxName), "end");
    if (one.mean) {
      if (const auto& interval = one.mean->interval)
        body += line(at(interval->low), y, at(interval->high), y, color, 5);
      body += dot(at(one.mean->value), y, color, one.is_partial);
    }
    if (one.published) body += diamond(at(*one.published), y, kInk, "none");
    body += text_at(right + 14, y + 4, mean_label(chart.unit, one), "start", kQuiet);
  }
  const std::string title = axis_title(fitted(chart.title, kWidth - 100), unit.symbol);
  const double half = text_width(title) / 2;
  body += text_at(std::max(half, std::min((left + right) / 2, kWidth - half)), bottom + kBottom - 8, title, "middle");
  return document(bottom + kBottom, chart.title, body);
}

}  // namespace orrery::experiment
