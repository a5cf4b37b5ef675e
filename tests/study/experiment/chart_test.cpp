// The parts of the charts. charts_test.py compares whole charts with the data files.
#include <set>
#include <tuple>

#include <fmt/format.h>

#include <catch2/catch.hpp>
#include "study/experiment/report/figure.h"
#include "study/experiment/report/pareto_chart.h"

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
  std::set<std::tuple<std::vector<std::string>, std::string, std::string_view>> looks;
  std::set<std::size_t> drawn;
  for (const Facet& facet : encoding.facets)
    for (const EncodedSeries& series : facet.series) {
      looks.emplace(facet.heading, series.stroke.color, series.stroke.dashes);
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
  const svg::Scale scale = svg::value_scale("", MetricUnit::count, {low, low * ratio});
  const std::vector<svg::Tick> ticks = scale.horizontal_ticks(length);
  CAPTURE(low, ratio, length);
  REQUIRE(ticks.size() >= 2);
  CHECK(ticks.front().value >= scale.bounds.low);
  CHECK(ticks.back().value <= scale.bounds.high);
  const svg::Axis axis = scale.axis(0, length);
  for (std::size_t i = 1; i < ticks.size(); ++i)
    CHECK(axis.at(ticks[i].value) - axis.at(ticks[i - 1].value) >
          svg::text_width(ticks[i].text + ticks[i - 1].text) / 2);
}

TEST_CASE("a staircase is cut at both sides of its panel") {
  const std::vector<svg::PlotPoint> steps{{0, 0.2}, {15, 0.9}, {30, 1}};
  CHECK(svg::step_path(0, steps, {{10, 20, 0, 100}, {0, 1, 0, 100}}) == "M0.0 20.0H50.0V90.0H100.0");
}

TEST_CASE("a Pareto plot places its finite points in proportion, and names the best corner") {
  ParetoChart chart{{"cost"}, {"speed", MetricUnit::count, true}};
  CHECK(svg_of(chart).empty());
  chart.points = {{"cheap", {100, {}}, {200, {}}, true, true},
                  {"fast", {500, {}}, {400, {}}, true, true},
                  {"<late>", {200, {}}, {350, {}}, false, false},
                  {"stuck", {INFINITY, {}}, {1, {}}}};
  const std::string plot = svg_of(chart);
  const auto share = [&](const std::string& attribute) {
    const auto at = [&](const char* name) { return std::stod(plot.substr(plot.find(attribute, plot.find(name)) + 4)); };
    return (at("&lt;late&gt;") - at("cheap")) / (at("fast") - at("cheap"));
  };
  CHECK(std::fabs(share("cx=") - 0.25) < 0.002);
  CHECK(std::fabs(share("cy=") - 0.75) < 0.002);
  for (const char* text : {"Best is top left", "misses the target", ">1<", ">2<"})
    CHECK(plot.find(text) != std::string::npos);
  CHECK(plot.find("stuck") == std::string::npos);
}

}  // namespace
}  // namespace orrery::experiment
