#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "experiment/report/chart.h"
#include "experiment/report/svg.h"

namespace orrery::experiment {

namespace {

// Evenly spaced on a logarithmic axis rather than on a linear one.
bool is_geometric(const std::vector<double>& positions) {
  if (positions.size() < 3 || positions.front() <= 0 || positions.back() < 10 * positions.front()) return false;
  const double middle = (positions[positions.size() / 2] + positions[(positions.size() - 1) / 2]) / 2;
  return middle - positions.front() < 0.3 * (positions.back() - positions.front());
}

class LinePlot {
 public:
  LinePlot(const GridChart& chart, const svg::Extent& values)
      : chart_(chart),
        is_logarithmic_(values.low > 0 && values.high > 100 * values.low),
        unit_(display_unit(chart.unit, is_logarithmic_ ? std::sqrt(values.low * values.high) : values.high)),
        y_(value_axis(values)),
        x_(column_axis()) {}

  std::string draw() {
    draw_axes();
    const bool has_bands = chart_.rows.size() <= kMaxBands;
    for (std::size_t row = 0; has_bands && row < chart_.rows.size(); ++row) {
      draw_band(row, 0.1, [](const ChartMean& one) { return one.spread; });
      draw_band(row, 0.2, [](const ChartMean& one) { return one.mean ? one.mean->interval : std::nullopt; });
    }
    for (std::size_t row = 0; row < chart_.rows.size(); ++row) draw_line(row);
    std::vector<std::string> names(chart_.rows.size());
    std::ranges::transform(chart_.rows, names.begin(), &ChartRow::name);
    return svg::document_with_legend(kPlotBottom + svg::kBottom, chart_.title, body_, names);
  }

 private:
  static constexpr double kPlotTop = 40, kPlotBottom = 310, kRight = svg::kWidth - 24;

  svg::Axis value_axis(const svg::Extent& values) const {
    const svg::Extent bounds =
        is_logarithmic_ ? svg::Extent{values.low / 1.2, values.high * 1.2} : values.padded(chart_.unit);
    return {bounds.low / unit_.divisor, bounds.high / unit_.divisor, kPlotBottom, kPlotTop, is_logarithmic_};
  }
  svg::Axis column_axis() const {
    if (chart_.positions.empty()) return {-0.5, static_cast<double>(chart_.columns.size()) - 0.5, svg::kLeft, kRight};
    const double first = chart_.positions.front(), last = chart_.positions.back();
    if (!chart_.is_time && is_geometric(chart_.positions)) return {first / 1.15, last * 1.15, svg::kLeft, kRight, true};
    const double margin = chart_.is_time ? (chart_.positions[1] - first) / 2 : 0.04 * (last - first);
    return {first - margin, last + margin, svg::kLeft, kRight};
  }
  double x_of(std::size_t column) const {
    return x_.at(chart_.positions.empty() ? static_cast<double>(column) : chart_.positions[column]);
  }
  double y_of(double value) const { return y_.at(value / unit_.divisor); }
  svg::Stroke stroke(std::size_t row) const { return svg::stroke_of(row, chart_.rows.size()); }

  void draw_axes() {
    using namespace svg;
    for (const double tick : y_.ticks()) {
      body_ += line(kLeft, y_.at(tick), kRight, y_.at(tick), kHairline, 1);
      body_ += text_at(kLeft - 8, y_.at(tick) + 4, tick_text(tick), "end", kQuiet);
    }
    const auto mark = [&](double x, const std::string& text) {
      body_ +=
          line(x, kPlotBottom, x, kPlotBottom + 4, kQuiet, 1) + text_at(x, kPlotBottom + 18, text, "middle", kQuiet);
    };
    const std::size_t count = chart_.columns.size();
    if (chart_.positions.empty()) {
      const std::size_t step = (count + 11) / 12;
      const double room = (kRight - kLeft) / static_cast<double>(count) * static_cast<double>(step) - 6;
      for (std::size_t i = 0; i < count; i += step) mark(x_of(i), fitted(chart_.columns[i], room));
    } else if (!chart_.is_time && has_room_for_values()) {
      for (std::size_t i = 0; i < count; ++i) mark(x_of(i), tick_text(chart_.positions[i]));
    } else {
      for (const double tick : x_.ticks()) mark(x_.at(tick), tick_text(tick));
    }
    body_ += text_at((kLeft + kRight) / 2, kPlotBottom + kBottom - 8,
                     axis_title(chart_.column_title, chart_.column_unit), "middle");
    body_ += text_at(16, 22, axis_title(fitted(chart_.title, kWidth - 100), unit_.symbol));
  }
  bool has_room_for_values() const {
    for (std::size_t i = 1; i < chart_.positions.size(); ++i)
      if (x_of(i) - x_of(i - 1) < svg::text_width(svg::tick_text(chart_.positions[i])) + 16) return false;
    return true;
  }

  // A column without an interval interrupts the band. An isolated interval is a bar.
  template <class IntervalOf>
  void draw_band(std::size_t row, double opacity, const IntervalOf& interval_of) {
    const std::vector<ChartMean>& means = chart_.rows[row].means;
    std::string path;
    for (std::size_t begin = 0; begin < means.size(); ++begin) {
      std::vector<Interval> run;
      for (std::size_t i = begin; i < means.size(); ++i) {
        const std::optional<Interval> interval = interval_of(means[i]);
        if (!interval) break;
        run.push_back(*interval);
      }
      if (run.empty()) continue;
      if (run.size() == 1)
        body_ += svg::line(x_of(begin), y_of(run[0].low), x_of(begin), y_of(run[0].high), stroke(row).color, 1);
      for (std::size_t i = 0; i < run.size(); ++i)
        path += fmt::format("{}{:.1f} {:.1f}", i == 0 ? "M" : "L", x_of(begin + i), y_of(run[i].high));
      for (std::size_t i = run.size(); i-- > 0;)
        path += fmt::format("L{:.1f} {:.1f}", x_of(begin + i), y_of(run[i].low));
      path += "z";
      begin += run.size();
    }
    if (!path.empty())
      body_ += fmt::format("<path d=\"{}\" fill=\"{}\" fill-opacity=\"{}\"/>\n", path, stroke(row).color, opacity);
  }

  void draw_line(std::size_t row) {
    const std::vector<ChartMean>& means = chart_.rows[row].means;
    const svg::Stroke own = stroke(row);
    const bool has_dots = !chart_.is_time && means.size() * chart_.rows.size() <= 120;
    std::string path, marks;
    for (std::size_t i = 0; i < means.size(); ++i) {
      const ChartMean& one = means[i];
      if (one.published) marks += svg::diamond(x_of(i), y_of(*one.published), svg::kInk, "none");
      if (!one.mean) {
        if (has_dots && chart_.rows.size() == 1 && means.size() <= 10)
          marks += svg::text_at(x_of(i), kPlotTop + 12, one.note, "middle", own.color);
        continue;
      }
      const bool continues = i > 0 && means[i - 1].mean;
      const bool is_isolated = !continues && (i + 1 == means.size() || !means[i + 1].mean);
      const double y = y_of(one.mean->value);
      path += fmt::format("{}{:.1f} {:.1f}", continues ? "L" : "M", x_of(i), y);
      if (has_dots || is_isolated || one.is_partial) marks += svg::dot(x_of(i), y, own.color, one.is_partial);
    }
    body_ += svg::curve(path, own) + marks;
  }

  const GridChart& chart_;
  const bool is_logarithmic_;
  const DisplayUnit unit_;
  const svg::Axis y_, x_;
  std::string body_;
};

}  // namespace

std::string line_chart(const GridChart& chart) {
  svg::Extent values;
  for (const ChartRow& row : chart.rows)
    for (const ChartMean& one : row.means) {
      if (one.published) values.add(*one.published);
      if (!one.mean) continue;
      values.add(one.mean->value);
      if (chart.rows.size() > kMaxBands) continue;
      values.add(one.mean->interval);
      values.add(one.spread);
    }
  return values.low <= values.high ? LinePlot(chart, values).draw() : std::string();
}

}  // namespace orrery::experiment
