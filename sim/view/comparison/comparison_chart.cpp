#include "view/comparison/comparison_chart.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "run/run_file/closing.h"
#include "run/run_file/replay.h"
#include "view/charts/ticks.h"
#include "view/claim/framing.h"
#include "view/claim/sampler.h"
#include "view/text_metrics.h"

namespace orrery::view {

namespace {

std::optional<double> plottedValue(const scene::Claim& line, std::size_t position) {
  // Requests that only wait must not look like failures.
  const std::optional<double> value = line.late(position) == 1 ? line.values[position] : line.shown(position);
  return value && std::isfinite(*value) ? value : std::nullopt;
}

// The lowest and highest value of the axis; nothing if neither line has a value.
std::optional<std::pair<double, double>> chartRange(const ComparisonChart& chart) {
  if (chart.before.metric != chart.after.metric) return std::nullopt;
  std::vector<double> values;
  for (const scene::Claim* line : {&chart.before, &chart.after})
    for (std::size_t i = 0; i < line->values.size(); ++i)
      if (const auto value = plottedValue(*line, i)) values.push_back(*value);
  if (values.empty()) return std::nullopt;
  const MetricUnit unit = chart.after.metric->unit;
  const auto [least, most] = std::ranges::minmax(values);
  if (most <= 0) return std::pair(0.0, unit == MetricUnit::duration ? 1e9 : 1.0);
  const double grain = std::max(charts::round_step(most / 8), unit == MetricUnit::count ? 1 : 1e-3);
  return std::pair(unit == MetricUnit::percent && least > 0.8 ? 0.8 : 0.0, std::ceil(most / grain - 1e-9) * grain);
}

picture::Shape chartLabel(const std::string& text, picture::Point at, picture::Align align,
                          picture::Ink ink = picture::Ink::quiet) {
  return {.form = picture::Form::label, .points = {at}, .text = text, .text_colour = {ink}, .align = align};
}

picture::Shape chartStroke(std::vector<picture::Point> points, bool isSolid) {
  return {.form = picture::Form::series,
          .points = std::move(points),
          .stroke = {isSolid ? picture::Ink::serving : picture::Ink::quiet},
          .stroke_width = isSolid ? 2.5 : 1.5,
          .is_dashed = !isSolid};
}

// A line is interrupted where nothing was measured.
std::vector<std::vector<picture::Point>> linePieces(const scene::Claim& line, const TimelineAxis& axis, double left,
                                                    const scene::PlotScale& scale) {
  constexpr double kBridgedGap = 8;
  std::vector<std::vector<picture::Point>> pieces;
  for (std::size_t i = 0; i < line.values.size(); ++i) {
    const auto value = plottedValue(line, i);
    if (!value) continue;
    const picture::Point point{left + axis.xOf(line.time_of(i)), scale.y_of(*value)};
    if (pieces.empty() || (!plottedValue(line, i - 1) && point.x > pieces.back().back().x + kBridgedGap))
      pieces.emplace_back(1, point);
    pieces.back().push_back(point);
  }
  return pieces;
}

}  // namespace

scene::Claim measureLine(const run_file::RunFile& file, const std::optional<Expectation>& wanted,
                         const scene::Claim* like, const std::function<bool()>& goesOn) {
  if (!wanted) return scene::measure_claim(file, like, goesOn).value_or(scene::Claim());
  const std::optional<Scenario> scenario = run_file::scenario_of(file);
  if (!scenario) return {};
  const Expectation& figure = *wanted;
  scene::Claim line{.end = file.reached(), .figure = figure, .metric = find_metric(figure.subject)};
  if (figure.of) line.scope = figure.of->text();
  const MetricQuery query = queryOf(*scenario, figure);
  if (query.nodes.empty()) return line;
  if (const auto result = file.result()) line.findings = result->findings;
  if (like != nullptr && like->values.empty()) like = nullptr;
  const std::unique_ptr<Sink> sampler = scene::make_sampler(line, query, scenario->placements.size(), like, goesOn);
  const std::vector<Sink*> sinks{sampler.get()};
  run_file::replay(file, sinks, [&](RecordId) { return goesOn(); });
  return line;
}

picture::Diagram drawComparisonChart(const ComparisonChart& chart, double width, double height) {
  using picture::Align;
  picture::Diagram drawn{width, height};
  const auto range = chartRange(chart);
  if (!range) return drawn;
  const Metric& metric = *chart.after.metric;
  const scene::PlotScale scale{30, height - 24, range->first, range->second};
  const double left = picture::text_width(short_figure(metric.unit, scale.high)) + 10, right = width - 2,
               foot = height - 9;
  const Duration length = std::max({chart.before.end, chart.after.end, Instant::nanoseconds(1)}).since_start();
  const TimelineAxis axis({Instant::start(), length}, right - left);

  std::string title = caption_text(metric, chart.after.figure.statistic, chart.after.scope, false);
  if (metric.unit == MetricUnit::percent) title.insert(0, "% ");
  drawn.summary = fmt::format("Chart: {}, before and after the change.", title);
  drawn.shapes = {chartLabel(picture::elided(title, width), {0, 10}, Align::left, picture::Ink::text),
                  chartLabel("0 s", {left, foot}, Align::left),
                  chartLabel(short_figure(MetricUnit::duration, static_cast<double>(length.nanoseconds())),
                             {right, foot}, Align::right)};
  for (const double value : {scale.low, scale.high}) {
    const double y = scale.y_of(value);
    drawn.shapes.push_back(
        {.form = picture::Form::series, .points = {{left, y}, {right, y}}, .stroke = {picture::Ink::hairline}});
    drawn.shapes.push_back(chartLabel(short_figure(metric.unit, value), {left - 6, y}, Align::right));
  }
  // The dashed line is on top, so that both are visible where they coincide.
  for (const bool isSolid : {true, false}) {
    const bool isAfter = isSolid == chart.isAfterSolid;
    for (auto& piece : linePieces(isAfter ? chart.after : chart.before, axis, left, scale))
      drawn.shapes.push_back(chartStroke(std::move(piece), isSolid));
    const double key = (left + right) / 2 + (isAfter ? 4 : -72);
    drawn.shapes.push_back(chartStroke({{key, foot}, {key + 18, foot}}, isSolid));
    drawn.shapes.push_back(chartLabel(isAfter ? "After" : "Before", {key + 23, foot}, Align::left));
  }
  return drawn;
}

}  // namespace orrery::view
