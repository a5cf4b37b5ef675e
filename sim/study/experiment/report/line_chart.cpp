#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "study/experiment/report/chart.h"
#include "study/experiment/report/figure.h"

namespace orrery::experiment {

namespace {

// Evenly spaced on a logarithmic axis rather than on a linear one.
bool is_geometric(const std::vector<double>& positions) {
  if (positions.size() < 3 || positions.front() <= 0 || positions.back() < 10 * positions.front()) return false;
  const double middle = (positions[positions.size() / 2] + positions[(positions.size() - 1) / 2]) / 2;
  return middle - positions.front() < 0.3 * (positions.back() - positions.front());
}

svg::Scale column_scale(const GridChart& chart) {
  if (chart.positions.empty())
    return {.title = chart.column_title,
            .bounds = {-0.5, static_cast<double>(chart.columns.size()) - 0.5},
            .categories = chart.columns};
  const double first = chart.positions.front(), last = chart.positions.back();
  const double margin = chart.is_time ? (chart.positions[1] - first) / 2 : 0.04 * (last - first);
  svg::Scale scale = !chart.is_time && is_geometric(chart.positions)
                         ? svg::logarithmic_scale(chart.column_title, MetricUnit::count, {first, last})
                         : svg::Scale{chart.column_title, {first - margin, last + margin}};
  scale.unit = {1, chart.column_unit};
  if (!chart.is_time) scale.preferred_ticks = chart.positions;
  return scale;
}

// Draws one row of the chart in its panel.
class MeanLine {
 public:
  MeanLine(const GridChart& chart, const EncodedSeries& series, const svg::PanelAxes& axes)
      : chart_(chart), means_(chart.rows[series.index].means), stroke_(series.stroke), axes_(axes) {}

  std::string intervals() const {
    if (chart_.is_time) return band(0.1, [](const ChartMean& one) { return one.spread; }) + band(0.2, interval_of_mean);
    std::string bars;
    for (std::size_t i = 0; i < means_.size(); ++i)
      if (const auto interval = interval_of_mean(means_[i])) bars += bar(i, *interval);
    return bars;
  }

  std::string line() const {
    const bool has_dots = !chart_.is_time && means_.size() * chart_.lines_per_panel() * chart_.encoding.columns <= 120;
    std::string path, marks;
    for (std::size_t i = 0; i < means_.size(); ++i) {
      const ChartMean& one = means_[i];
      if (one.published) marks += svg::diamond(x_of(i), y_of(*one.published), svg::kInk, "none");
      if (!one.mean) {
        if (has_dots && chart_.rows.size() == 1 && means_.size() <= 10)
          marks += svg::text_at(x_of(i), y_of(axes_.y.high()) + 12, one.note, "middle", stroke_.color);
        continue;
      }
      const bool continues = i > 0 && means_[i - 1].mean;
      const bool is_isolated = !continues && (i + 1 == means_.size() || !means_[i + 1].mean);
      const double y = y_of(one.mean->value);
      path += fmt::format("{}{:.1f} {:.1f}", continues ? "L" : "M", x_of(i), y);
      if (has_dots || is_isolated || one.is_partial) marks += svg::dot(x_of(i), y, stroke_.color, one.is_partial);
    }
    return svg::curve(path, stroke_) + marks;
  }

 private:
  static std::optional<Interval> interval_of_mean(const ChartMean& one) {
    return one.mean ? one.mean->interval : std::nullopt;
  }
  double x_of(std::size_t column) const {
    return axes_.x.at(chart_.positions.empty() ? static_cast<double>(column) : chart_.positions[column]);
  }
  double y_of(double value) const { return axes_.y.at(value); }

  // An end that lies beyond the axis has no cap.
  std::string bar(std::size_t column, const Interval& interval) const {
    const double x = x_of(column);
    std::string marks = svg::line(x, y_of(interval.low), x, y_of(interval.high), stroke_.color, 1);
    for (const double end : {interval.low, interval.high})
      if (end >= axes_.y.low() && end <= axes_.y.high())
        marks += svg::line(x - 3, y_of(end), x + 3, y_of(end), stroke_.color, 1);
    return marks;
  }

  // A column without an interval interrupts the band. An isolated interval is a bar.
  std::string band(double opacity, std::optional<Interval> (*interval_of)(const ChartMean&)) const {
    std::string path, bars;
    for (std::size_t begin = 0; begin < means_.size(); ++begin) {
      std::vector<Interval> run;
      for (std::size_t i = begin; i < means_.size(); ++i) {
        const std::optional<Interval> interval = interval_of(means_[i]);
        if (!interval) break;
        run.push_back(*interval);
      }
      if (run.empty()) continue;
      if (run.size() == 1) bars += bar(begin, run[0]);
      for (std::size_t i = 0; i < run.size(); ++i)
        path += fmt::format("{}{:.1f} {:.1f}", i == 0 ? "M" : "L", x_of(begin + i), y_of(run[i].high));
      for (std::size_t i = run.size(); i-- > 0;)
        path += fmt::format("L{:.1f} {:.1f}", x_of(begin + i), y_of(run[i].low));
      path += "z";
      begin += run.size();
    }
    if (path.empty()) return {};
    return bars + fmt::format("<path d=\"{}\" fill=\"{}\" fill-opacity=\"{}\"/>\n", path, stroke_.color, opacity);
  }

  const GridChart& chart_;
  const std::vector<ChartMean>& means_;
  const svg::Stroke& stroke_;
  const svg::PanelAxes& axes_;
};

}  // namespace

std::string line_chart(const GridChart& chart) {
  svg::Extent values, intervals;
  for (const ChartRow& row : chart.rows)
    for (const ChartMean& one : row.means) {
      if (one.published) values.add(*one.published);
      if (!one.mean) continue;
      values.add(one.mean->value);
      if (!chart.shows_intervals()) continue;
      intervals.add(one.mean->interval);
      intervals.add(one.spread);
    }
  if (values.is_empty()) return {};
  const auto draw = [&](const EncodedSeries& series, const svg::PanelAxes& axes) {
    const MeanLine row(chart, series, axes);
    return (chart.shows_intervals() ? row.intervals() : "") + row.line();
  };
  return svg::draw_figure(
      {chart.title, column_scale(chart),
       svg::value_scale(chart.title, chart.unit, values.in_proportion(chart.unit), intervals), chart.encoding},
      draw);
}

}  // namespace orrery::experiment
