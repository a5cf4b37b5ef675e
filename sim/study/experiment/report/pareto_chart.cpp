#include "study/experiment/report/pareto_chart.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "study/experiment/report/figure.h"

namespace orrery::experiment {

namespace {

class ParetoPlot {
 public:
  explicit ParetoPlot(const ParetoChart& chart) : chart_(chart) {
    std::size_t number = 0;
    for (const ParetoPoint& point : chart.points) {
      if (point.is_on_front) ++number;
      if (!std::isfinite(point.x.value) || !std::isfinite(point.y.value)) continue;
      (point.is_on_front ? front_ : others_).push_back({point, number});
    }
  }

  charts::Diagram draw() const {
    if (front_.empty() && others_.empty()) return {};
    Figure figure{fmt::format("Pareto plot of {} and {}", chart_.x.title, chart_.y.title),
                  scale(chart_.x, &ParetoPoint::x), scale(chart_.y, &ParetoPoint::y), encode({}, {})};
    figure.encoding.legend = {legend()};
    return draw_figure(figure, [&](const EncodedSeries&, const PanelAxes& axes) {
      charts::Shapes marks;
      for (const Numbered& point : others_) add_point(marks, point, axes);
      marks.push_back(staircase(axes));
      for (const Numbered& point : front_) add_point(marks, point, axes);
      add_numbers(marks, axes);
      return marks;
    });
  }

 private:
  struct Numbered : ParetoPoint {
    std::size_t number = 0;  // only on the front
  };
  static charts::Stroke stroke(bool is_on_front) {
    return is_on_front ? charts::stroke_of(0) : charts::Stroke{{charts::Ink::down}};
  }

  Scale scale(const ParetoAxis& axis, Estimate ParetoPoint::* estimate) const {
    Extent values, intervals;
    for (const Numbered& point : others_) values.add((point.*estimate).value);
    for (const Numbered& point : front_) {
      values.add((point.*estimate).value);
      intervals.add((point.*estimate).interval);
    }
    return value_scale(axis.title, axis.unit, values, intervals);
  }

  LegendRow legend() const {
    using Symbol = LegendEntry::Symbol;
    LegendRow row{fmt::format("Best is {} {}", chart_.y.is_maximised ? "top" : "bottom",
                              chart_.x.is_maximised ? "right" : "left")};
    if (!front_.empty()) row.entries.push_back({"Pareto front", stroke(true), Symbol::dot});
    if (std::ranges::any_of(others_, &ParetoPoint::meets_target))
      row.entries.push_back({"other levels", stroke(false), Symbol::dot});
    if (!std::ranges::all_of(chart_.points, &ParetoPoint::meets_target))
      row.entries.push_back({"misses the target", stroke(false), Symbol::ring});
    return row;
  }

  // Only the front has error bars, because those of all points would hide it.
  void add_point(charts::Shapes& shapes, const ParetoPoint& point, const PanelAxes& axes) const {
    const double x = axes.x.at(point.x.value), y = axes.y.at(point.y.value);
    const charts::Stroke own = stroke(point.is_on_front);
    charts::Shapes marks;
    if (const auto& interval = point.x.interval; interval && point.is_on_front)
      marks.push_back(charts::line({{axes.x.at(interval->low), y}, {axes.x.at(interval->high), y}}, own));
    if (const auto& interval = point.y.interval; interval && point.is_on_front)
      marks.push_back(charts::line({{x, axes.y.at(interval->low)}, {x, axes.y.at(interval->high)}}, own));
    marks.push_back(charts::dot({x, y}, own.colour, !point.meets_target));
    charts::add_part(shapes, "point", std::move(marks),
                     fmt::format("{}: {}, {}", point.name, estimate_text(chart_.x.unit, point.x),
                                 estimate_text(chart_.y.unit, point.y)));
  }

  // The edge of the region that the front dominates. A straight line would suggest designs between the points.
  charts::Shape staircase(const PanelAxes& axes) const {
    std::vector<Numbered> sorted = front_;
    std::ranges::stable_sort(
        sorted, {}, [&](const Numbered& point) { return chart_.x.is_maximised ? -point.x.value : point.x.value; });
    std::vector<charts::Point> path;
    for (const Numbered& point : sorted) {
      const double x = axes.x.at(point.x.value), y = axes.y.at(point.y.value);
      if (!path.empty()) path.push_back({x, path.back().y});
      path.push_back({x, y});
    }
    return charts::line(std::move(path), {stroke(true).colour, 2}, kCurveWidth);
  }

  // A number stands on the better side of its point, where no other point is. It is omitted if it would cover another.
  void add_numbers(charts::Shapes& shapes, const PanelAxes& axes) const {
    std::vector<charts::Point> placed;
    for (const Numbered& point : front_) {
      const double x = std::max(axes.x.at(point.x.value) + (chart_.x.is_maximised ? 11 : -11), axes.x.from + 8);
      const double y = axes.y.at(point.y.value);
      const bool is_above = chart_.y.is_maximised || y + 16 > axes.y.from;
      const charts::Point place{x, y + (is_above ? -10 : 10)};
      const auto overlaps = [&](const charts::Point& other) {
        return std::fabs(other.x - place.x) < 15 && std::fabs(other.y - place.y) < 11;
      };
      if (std::ranges::any_of(placed, overlaps)) continue;
      placed.push_back(place);
      shapes.push_back(charts::label(place, std::to_string(point.number), charts::Align::centre));
    }
  }

  const ParetoChart& chart_;
  std::vector<Numbered> front_, others_;
};

}  // namespace

picture::Diagram draw_chart(const ParetoChart& chart) { return ParetoPlot(chart).draw(); }

}  // namespace orrery::experiment
