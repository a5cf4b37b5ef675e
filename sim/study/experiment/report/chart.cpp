#include "study/experiment/report/chart.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/text/words.h"
#include "study/experiment/report/figure.h"
#include "view/text_metrics.h"

namespace orrery::experiment {

namespace {

charts::Shapes spread_marks(const SpreadCurve& one, const charts::Stroke& stroke, const PanelAxes& axes) {
  std::vector<charts::Point> steps;
  for (std::size_t k = 0; k < one.sorted.size() && std::isfinite(one.sorted[k]); ++k)
    steps.push_back({one.sorted[k], static_cast<double>(k + 1) / static_cast<double>(one.sorted.size())});
  charts::Shapes marks{charts::line(step_path(0, steps, axes), stroke, kCurveWidth)};
  for (const PublishedMark& mark : one.marks)
    marks.push_back(charts::diamond({axes.x.at(mark.x), axes.y.at(mark.y)}, stroke.colour));
  return marks;
}

// A name of several settings breaks after their commas.
std::vector<std::string> name_lines(std::string_view name, double width) {
  std::vector<std::string> lines;
  for (const std::string_view part : parts_between(name, ", ")) {
    if (!lines.empty()) lines.back() += ", ";
    if (lines.empty() || picture::text_width(fmt::format("{}{}, ", lines.back(), part)) > width)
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

charts::Diagram draw_chart(const SpreadChart& chart) {
  Extent extent;
  bool has_marks = false;
  for (const SpreadCurve& one : chart.curves) {
    for (const double figure : one.sorted) extent.add(figure);
    for (const PublishedMark& mark : one.marks) extent.add(mark.x);
    has_marks = has_marks || !one.marks.empty();
  }
  if (!extent.has_width()) return {};
  Figure figure{chart.title, value_scale(chart.title, chart.unit, extent), share_scale("fraction of runs"),
                     chart.encoding};
  if (has_marks)
    figure.encoding.legend.push_back({"", {{"published", {{charts::Ink::quiet}}, LegendEntry::Symbol::diamond}}});
  return draw_figure(figure, [&](const EncodedSeries& series, const PanelAxes& axes) {
    return spread_marks(chart.curves[series.index], series.stroke, axes);
  });
}

charts::Diagram draw_chart(const MeansChart& chart) {
  using namespace charts;
  using picture::text_width;
  constexpr double kLine = 14, kMaxName = 240, kTop = 16;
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
  const double left = names + 24, right = kChartWidth - std::min(labels, 280.0) - 20;
  const double bottom = kTop + row_height * static_cast<double>(chart.rows.size());
  const charts::Axis axis = scale.axis(left, right);
  Shapes shapes;
  for (const Tick& tick : scale.ticks(axis)) {
    const double x = axis.at(tick.value);
    shapes.push_back(rule({x, kTop}, {x, bottom}));
    shapes.push_back(label({x, bottom + 14}, tick.text, Align::centre, Ink::quiet));
  }
  for (std::size_t i = 0; i < chart.rows.size(); ++i) {
    const ChartMean& one = chart.rows[i].means.front();
    const Colour colour = stroke_of(chart.rows.size() <= kStrokeCount ? i : 0).colour;
    const double y = kTop + row_height * (static_cast<double>(i) + 0.5);
    const std::vector<std::string> lines = name_lines(chart.rows[i].name, kMaxName);
    const double first = y - kLine * (static_cast<double>(lines.size()) - 1) / 2;
    for (std::size_t k = 0; k < lines.size(); ++k)
      shapes.push_back(label({left - 10, first + kLine * static_cast<double>(k)}, picture::elided(lines[k], kMaxName),
                             Align::right));
    if (one.mean) {
      if (const auto& interval = one.mean->interval)
        shapes.push_back(line({{axis.at(interval->low), y}, {axis.at(interval->high), y}}, {colour}, 5));
      shapes.push_back(dot({axis.at(one.mean->value), y}, colour, one.is_partial));
    }
    if (one.published) shapes.push_back(diamond({axis.at(*one.published), y}, {Ink::text}, Ink::none));
    shapes.push_back(label({right + 14, y}, mean_label(chart.unit, one), Align::left, Ink::quiet));
  }
  const std::string title = scale.label(kChartWidth - 32);
  const double half = text_width(title) / 2;
  shapes.push_back(
      label({std::max(half, std::min((left + right) / 2, kChartWidth - half)), bottom + 34}, title, Align::centre));
  return {kChartWidth, bottom + 46, std::move(shapes), chart.title};
}

}  // namespace orrery::experiment
