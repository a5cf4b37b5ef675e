// The parts of the charts. charts_test.py compares whole charts with the data files.
#include <set>
#include <tuple>

#include <fmt/format.h>

#include <catch2/catch.hpp>
#include "study/experiment/report/figure.h"
#include "study/experiment/report/pareto_chart.h"
#include "study/experiment/report/runs_chart.h"
#include "view/text_metrics.h"
#include "view/theme.h"

namespace orrery::experiment {
namespace {

Encoding encoding_of_sizes(const std::vector<int>& sizes, std::string_view prefix = "") {
  std::vector<Dimension> factors;
  std::vector<std::size_t> priority;
  for (const int size : sizes) {
    priority.push_back(factors.size());
    Dimension& factor = factors.emplace_back(Dimension{"", fmt::format("f{}", factors.size()), {}});
    for (int value = 1; value <= size; ++value)
      factor.values.push_back(fmt::format("{}{}", value == 1 ? prefix : "", value));
  }
  return encode(factors, priority);
}

TEST_CASE("each combination of factors has its own colour, dashes or panel") {
  const int first = GENERATE(2, 4, 7, 8, 20), second = GENERATE(2, 3, 5, 13), third = GENERATE(2, 3);
  const Encoding encoding = encoding_of_sizes({first, second, third}, GENERATE("", "named "));
  std::set<std::tuple<std::vector<std::string>, picture::Rgb, double>> looks;
  std::set<std::size_t> drawn;
  for (const Facet& facet : encoding.facets)
    for (const EncodedSeries& series : facet.series) {
      looks.emplace(facet.heading, rgb_of(series.stroke.colour, false), series.stroke.dash);
      drawn.insert(series.index);
    }
  CHECK(static_cast<int>(drawn.size()) == first * second * third);
  CHECK(looks.size() == drawn.size());
}

TEST_CASE("a chart says so if it omits panels") {
  const Encoding encoding = encoding_of_sizes({10, 10, 10});
  CHECK(encoding.facets.size() == kMaxFacets);
  CHECK(encoding.caption.find("64 of 100 panels") != std::string::npos);
}

TEST_CASE("the ticks of an axis lie within it and do not overlap") {
  const double low = GENERATE(0.003, 1.0, 170.0, 4.2e7), ratio = GENERATE(1.01, 1.7, 9.0, 25.0, 900.0, 1e6);
  const double length = GENERATE(190.0, 630.0);
  const Scale scale = value_scale("", MetricUnit::count, {low, low * ratio});
  const charts::Axis axis = scale.axis(0, length);
  const std::vector<charts::Tick> ticks = scale.ticks(axis);
  CAPTURE(low, ratio, length);
  REQUIRE(ticks.size() >= 2);
  CHECK(ticks.front().value >= scale.bounds.low);
  CHECK(ticks.back().value <= scale.bounds.high);
  for (std::size_t i = 1; i < ticks.size(); ++i)
    CHECK(axis.at(ticks[i].value) - axis.at(ticks[i - 1].value) >
          picture::text_width(ticks[i].text + ticks[i - 1].text) / 2);
}

TEST_CASE("a staircase is cut at both sides of its panel") {
  const std::vector<charts::Point> steps{{0, 0.2}, {15, 0.9}, {30, 1}};
  CHECK(step_path(0, steps, {{10, 20, 0, 100}, {0, 1, 0, 100}}) ==
        std::vector<charts::Point>{{0, 20}, {50, 20}, {50, 90}, {100, 90}});
}

TEST_CASE("a Pareto plot places its finite points in proportion, and names the best corner") {
  ParetoChart chart{{"cost"}, {"speed", MetricUnit::count, true}};
  CHECK(draw_chart(chart).shapes.empty());
  chart.points = {{"cheap", {100, {}}, {200, {}}, true, true},
                  {"fast", {500, {}}, {400, {}}, true, true},
                  {"<late>", {200, {}}, {350, {}}, false, false},
                  {"stuck", {INFINITY, {}}, {1, {}}}};
  const charts::Shapes plot = draw_chart(chart).shapes;
  const auto point = [&](std::string_view name) {
    return std::ranges::find_if(plot, [&](const charts::Shape& shape) { return shape.tip.starts_with(name); });
  };
  const auto share = [&](double charts::Point::* coordinate) {
    const auto at = [&](const char* name) {
      REQUIRE(point(name) != plot.end());
      return point(name)->points.front().*coordinate;
    };
    return (at("<late>") - at("cheap")) / (at("fast") - at("cheap"));
  };
  CHECK(share(&charts::Point::x) == Approx(0.25));
  CHECK(share(&charts::Point::y) == Approx(0.75));
  for (const char* text : {"Best is top left", "misses the target", "1", "2"})
    CHECK(std::ranges::count(plot, text, &charts::Shape::text) == 1);
  CHECK(point("stuck") == plot.end());
}

TEST_CASE("each run of a batch has a dot that a click and the arrow keys find") {
  const std::vector<SeedFigure> runs{{1, NAN}, {2, 30}, {3, INFINITY}, {4, 10}};
  RunsChart chart(MetricUnit::count, {{"first", runs}, {"empty", {}}, {"last", {{4, 20}}}});
  chart.resize(800, 300);
  const charts::Shapes shapes = chart.draw(0, 300, {});
  std::vector<std::string> tips;
  std::optional<RunDot> dot;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    dot = chart.neighbour(dot, 0, 1);
    const RunDot found = dot.value_or(RunDot{});
    const charts::Point place = chart.place_of(found);
    CHECK(std::ranges::count(shapes, std::vector{place}, &charts::Shape::points) == 1);
    CHECK(chart.dot_at({place.x + 3, place.y}) == dot);
    tips.push_back(chart.tip_of(found));
  }
  CHECK(tips == std::vector<std::string>{"first, seed 4: 10", "first, seed 2: 30", "first, seed 3: never",
                                         "first, seed 1: no value"});
  CHECK(chart.neighbour(dot, 1, 0) == RunDot{2, {4, 20}});
  CHECK_FALSE(chart.neighbour(dot, -1, 0));
  CHECK_FALSE(chart.dot_at({1, 20}));
}

}  // namespace
}  // namespace orrery::experiment
