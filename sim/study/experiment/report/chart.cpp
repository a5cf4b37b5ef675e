#include "study/experiment/report/chart.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/text/words.h"
#include "study/experiment/report/figure.h"

namespace orrery::experiment {

namespace {

std::string spread_marks(const SpreadCurve& one, const svg::Stroke& stroke, const svg::PanelAxes& axes) {
  std::vector<svg::PlotPoint> steps;
  for (std::size_t k = 0; k < one.sorted.size() && std::isfinite(one.sorted[k]); ++k)
    steps.push_back({one.sorted[k], static_cast<double>(k + 1) / static_cast<double>(one.sorted.size())});
  std::string marks = svg::curve(svg::step_path(0, steps, axes), stroke);
  for (const PublishedMark& mark : one.marks) marks += svg::diamond(axes.x.at(mark.x), axes.y.at(mark.y), stroke.color);
  return marks;
}

// A name of several settings breaks after their commas.
std::vector<std::string> name_lines(std::string_view name, double width) {
  std::vector<std::string> lines;
  for (const std::string_view part : parts_between(name, ", ")) {
    if (!lines.empty()) lines.back() += ", ";
    if (lines.empty() || svg::text_width(lines.back()) + svg::text_width(part) + svg::text_width(", ") > width)
      lines.emplace_back();
    lines.back() += part;
  }
  return lines;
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
  Extent extent;
  bool has_marks = false;
  for (const SpreadCurve& one : chart.curves) {
    for (const double figure : one.sorted) extent.add(figure);
    for (const PublishedMark& mark : one.marks) extent.add(mark.x);
    has_marks = has_marks || !one.marks.empty();
  }
  if (!extent.has_width()) return {};
  svg::Figure figure{chart.title, value_scale(chart.title, chart.unit, extent), share_scale("fraction of runs"),
                     chart.encoding};
  if (has_marks)
    figure.encoding.legend.push_back({"", {{"published", {std::string(kQuiet)}, LegendEntry::Symbol::diamond}}});
  return draw_figure(figure, [&](const EncodedSeries& series, const PanelAxes& axes) {
    return spread_marks(chart.curves[series.index], series.stroke, axes);
  });
}

std::string svg_of(const MeansChart& chart) {
  using namespace svg;
  constexpr double kLine = 14, kMaxName = 240;
  Extent extent, intervals;
  double names = 0, labels = 0, row_height = 0;
  bool has_gap = false;
  for (const ChartRow& row : chart.rows) {
    const ChartMean& one = row.means.front();
    names = std::clamp(text_width(row.name), names, kMaxName);
    row_height = std::max(row_height, 16 + kLine * static_cast<double>(name_lines(row.name, kMaxName).size()));
    labels = std::max(labels, text_width(mean_label(chart.unit, one)));
    has_gap = has_gap || !one.mean;
    if (one.mean) extent.add(one.mean->value), intervals.add(one.mean->interval);
    if (one.published) extent.add(*one.published);
  }
  if (extent.is_empty() || !(extent.has_width() || intervals.has_width() || has_gap)) return {};
  const Scale scale = value_scale(chart.title, chart.unit, extent.in_proportion(chart.unit), intervals);
  const double left = names + 24, right = kWidth - std::min(labels, 280.0) - 20;
  const double bottom = kTop + row_height * static_cast<double>(chart.rows.size());
  const auto at = [x = scale.axis(left, right)](double value) { return x.at(value); };
  std::string body;
  for (const Tick& tick : scale.horizontal_ticks(right - left)) {
    body += line(at(tick.value), kTop, at(tick.value), bottom, kHairline, 1);
    body += text_at(at(tick.value), bottom + 18, tick.text, "middle", kQuiet);
  }
  for (std::size_t i = 0; i < chart.rows.size(); ++i) {
    const ChartMean& one = chart.rows[i].means.front();
    const std::string color = stroke_of(chart.rows.size() <= kStrokeCount ? i : 0).color;
    const double y = kTop + row_height * (static_cast<double>(i) + 0.5);
    const std::vector<std::string> lines = name_lines(chart.rows[i].name, kMaxName);
    const double first = y + 4 - kLine * (static_cast<double>(lines.size()) - 1) / 2;
    for (std::size_t k = 0; k < lines.size(); ++k)
      body += text_at(left - 10, first + kLine * static_cast<double>(k), fitted(lines[k], kMaxName), "end");
    if (one.mean) {
      if (const auto& interval = one.mean->interval)
        body += line(at(interval->low), y, at(interval->high), y, color, 5);
      body += dot(at(one.mean->value), y, color, one.is_partial);
    }
    if (one.published) body += diamond(at(*one.published), y, kInk, "none");
    body += text_at(right + 14, y + 4, mean_label(chart.unit, one), "start", kQuiet);
  }
  const std::string title = scale.label(kWidth - 32);
  const double half = text_width(title) / 2;
  body += text_at(std::max(half, std::min((left + right) / 2, kWidth - half)), bottom + kBottom - 8, title, "middle");
  return document(bottom + kBottom, chart.title, body);
}

}  // namespace orrery::experiment
