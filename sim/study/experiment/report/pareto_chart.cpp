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

  std::string draw() const {
    if (front_.empty() && others_.empty()) return {};
    svg::Figure figure{fmt::format("Pareto plot of {} and {}", chart_.x.title, chart_.y.title),
                       scale(chart_.x, &ParetoPoint::x), scale(chart_.y, &ParetoPoint::y), encode({}, {})};
    figure.encoding.legend = {legend()};
    return svg::draw_figure(figure, [&](const EncodedSeries&, const svg::PanelAxes& axes) {
      std::string marks;
      for (const Numbered& point : others_) marks += mark(point, axes);
      marks += staircase(axes);
      for (const Numbered& point : front_) marks += mark(point, axes);
      return marks + numbers(axes);
    });
  }

 private:
  struct Numbered : ParetoPoint {
    std::size_t number = 0;  // only on the front
  };
  static svg::Stroke stroke(bool is_on_front) { return is_on_front ? svg::stroke_of(0) : svg::Stroke{"#9CA3AF"}; }

  svg::Scale scale(const ParetoAxis& axis, Estimate ParetoPoint::* estimate) const {
    svg::Extent values, intervals;
    for (const Numbered& point : others_) values.add((point.*estimate).value);
    for (const Numbered& point : front_) {
      values.add((point.*estimate).value);
      intervals.add((point.*estimate).interval);
    }
    return svg::value_scale(axis.title, axis.unit, values, intervals);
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
  std::string mark(const ParetoPoint& point, const svg::PanelAxes& axes) const {
    const double x = axes.x.at(point.x.value), y = axes.y.at(point.y.value);
    const std::string color = stroke(point.is_on_front).color;
    std::string marks;
    if (const auto& interval = point.x.interval; interval && point.is_on_front)
      marks += svg::line(axes.x.at(interval->low), y, axes.x.at(interval->high), y, color, 1);
    if (const auto& interval = point.y.interval; interval && point.is_on_front)
      marks += svg::line(x, axes.y.at(interval->low), x, axes.y.at(interval->high), color, 1);
    return svg::group("point", marks + svg::dot(x, y, color, !point.meets_target),
                      fmt::format("{}: {}, {}", point.name, estimate_text(chart_.x.unit, point.x),
                                  estimate_text(chart_.y.unit, point.y)));
  }

  // The edge of the region that the front dominates. A straight line would suggest designs between the points.
  std::string staircase(const svg::PanelAxes& axes) const {
    std::vector<Numbered> sorted = front_;
    std::ranges::stable_sort(
        sorted, {}, [&](const Numbered& point) { return chart_.x.is_maximised ? -point.x.value : point.x.value; });
    std::string path;
    for (const Numbered& point : sorted) {
      const double x = axes.x.at(point.x.value), y = axes.y.at(point.y.value);
      path += path.empty() ? fmt::format("M{:.1f} {:.1f}", x, y) : fmt::format("H{:.1f}V{:.1f}", x, y);
    }
    return svg::curve(path, {stroke(true).color, "2 2.5"});
  }

  // A number stands on the better side of its point, where no other point is. It is omitted if it would cover another.
  std::string numbers(const svg::PanelAxes& axes) const {
    std::vector<svg::PlotPoint> placed;
    std::string marks;
    for (const Numbered& point : front_) {
      const double x =
          std::max(axes.x.at(point.x.value) + (chart_.x.is_maximised ? 11 : -11), axes.x.at(axes.x.low()) + 8);
      const double y = axes.y.at(point.y.value);
      const bool is_above = chart_.y.is_maximised || y + 16 > axes.y.at(axes.y.low());
      const svg::PlotPoint place{x, y + (is_above ? -6 : 14)};
      const auto overlaps = [&](const svg::PlotPoint& other) {
        return std::fabs(other.x - place.x) < 15 && std::fabs(other.y - place.y) < 11;
      };
      if (std::ranges::any_of(placed, overlaps)) continue;
      placed.push_back(place);
      marks += svg::text_at(place.x, place.y, std::to_string(point.number), "middle");
    }
    return marks;
  }

  const ParetoChart& chart_;
  std::vector<Numbered> front_, others_;
};

}  // namespace

std::string svg_of(const ParetoChart& chart) { return ParetoPlot(chart).draw(); }

}  // namespace orrery::experiment
