#include <algorithm>
#include <cmath>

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

Scale column_scale(const GridChart& chart) {
  if (chart.positions.empty())
    return {.title = chart.column_title,
            .bounds = {-0.5, static_cast<double>(chart.columns.size()) - 0.5},
            .categories = chart.columns};
  const double first = chart.positions.front(), last = chart.positions.back();
  const double margin = chart.is_time ? (chart.positions[1] - first) / 2 : 0.04 * (last - first);
  Scale scale = !chart.is_time && is_geometric(chart.positions)
                    ? logarithmic_scale(chart.column_title, MetricUnit::count, {first, last})
                    : Scale{chart.column_title, {first - margin, last + margin}};
  scale.unit = {1, chart.column_unit};
  if (!chart.is_time) scale.preferred_ticks = chart.positions;
  return scale;
}

// Draws one row of the chart in its panel.
class MeanLine {
 public:
  MeanLine(const GridChart& chart, const EncodedSeries& series, const PanelAxes& axes)
      : chart_(chart), means_(chart.rows[series.index].means), stroke_(series.stroke), axes_(axes) {}

  charts::Shapes draw() {
    if (chart_.shows_intervals()) add_intervals();
    add_curve();
    add_points();
    return std::move(marks_);
  }

 private:
  static std::optional<Interval> interval_of_mean(const ChartMean& one) {
    return one.mean ? one.mean->interval : std::nullopt;
  }
  double x_of(std::size_t column) const {
    return axes_.x.at(chart_.positions.empty() ? static_cast<double>(column) : chart_.positions[column]);
  }
  double y_of(double value) const { return axes_.y.at(value); }

  void add_intervals() {
    if (chart_.is_time) {
      add_band(0.1, [](const ChartMean& one) { return one.spread; });
      return add_band(0.2, interval_of_mean);
    }
    for (std::size_t i = 0; i < means_.size(); ++i)
      if (const auto interval = interval_of_mean(means_[i])) add_bar(i, *interval);
  }

  // A column without a mean interrupts the curve.
  void add_curve() {
    for (std::size_t i = 0; i < means_.size(); ++i) {
      const std::optional<Estimate>& mean = means_[i].mean;
      if (!mean) continue;
      if (i == 0 || !means_[i - 1].mean) marks_.push_back(charts::line({}, stroke_, kCurveWidth));
      marks_.back().points.push_back({x_of(i), y_of(mean->value)});
    }
  }

  void add_points() {
    const bool has_dots = !chart_.is_time && means_.size() * chart_.lines_per_panel() * chart_.encoding.columns <= 120;
    for (std::size_t i = 0; i < means_.size(); ++i) {
      const ChartMean& one = means_[i];
      if (one.published)
        marks_.push_back(charts::diamond({x_of(i), y_of(*one.published)}, {charts::Ink::text}, charts::Ink::none));
      const bool is_isolated = (i == 0 || !means_[i - 1].mean) && (i + 1 == means_.size() || !means_[i + 1].mean);
      if (one.mean && (has_dots || is_isolated || one.is_partial))
        marks_.push_back(charts::dot({x_of(i), y_of(one.mean->value)}, stroke_.colour, one.is_partial));
      if (!one.mean && has_dots && chart_.rows.size() == 1 && means_.size() <= 10)
        marks_.emplace_back(charts::label({x_of(i), axes_.y.to + 8}, one.note, charts::Align::centre)).text_colour =
            stroke_.colour;
    }
  }

  // An end that lies beyond the axis has no cap.
  void add_bar(std::size_t column, const Interval& interval) {
    const double x = x_of(column);
    marks_.push_back(charts::line({{x, y_of(interval.low)}, {x, y_of(interval.high)}}, {stroke_.colour}));
    for (const double end : {interval.low, interval.high})
      if (end >= axes_.y.low && end <= axes_.y.high)
        marks_.push_back(charts::line({{x - 3, y_of(end)}, {x + 3, y_of(end)}}, {stroke_.colour}));
  }

  // A column without an interval interrupts the band. An isolated interval is a bar.
  void add_band(double opacity, std::optional<Interval> (*interval_of)(const ChartMean&)) {
    for (std::size_t begin = 0; begin < means_.size(); ++begin) {
      std::vector<Interval> run;
      for (std::size_t i = begin; i < means_.size(); ++i) {
        const std::optional<Interval> interval = interval_of(means_[i]);
        if (!interval) break;
        run.push_back(*interval);
      }
      if (run.empty()) continue;
      if (run.size() == 1) add_bar(begin, run[0]);
      charts::Shape& band = marks_.emplace_back(charts::line({}, {}));
      band.fill = {stroke_.colour.ink, stroke_.colour.index, opacity};
      for (std::size_t i = 0; i < run.size(); ++i) band.points.push_back({x_of(begin + i), y_of(run[i].high)});
      for (std::size_t i = run.size(); i-- > 0;) band.points.push_back({x_of(begin + i), y_of(run[i].low)});
      begin += run.size();
    }
  }

  const GridChart& chart_;
  const std::vector<ChartMean>& means_;
  const charts::Stroke& stroke_;
  const PanelAxes& axes_;
  charts::Shapes marks_;
};

}  // namespace

charts::Diagram line_chart(const GridChart& chart) {
  Extent values, intervals;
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
  const auto draw = [&](const EncodedSeries& series, const PanelAxes& axes) {
    return MeanLine(chart, series, axes).draw();
  };
  return draw_figure(
      {chart.title, column_scale(chart),
       value_scale(chart.title, chart.unit, values.in_proportion(chart.unit), intervals), chart.encoding},
      draw);
}

}  // namespace orrery::experiment
