// The parts that all charts share, and the charts of a run's metrics.
#include <algorithm>

#include <catch2/catch.hpp>

#include "support/command.h"
#include "support/temporary_folder.h"
#include "view/charts/marks.h"
#include "view/charts/metric_charts.h"
#include "view/charts/svg.h"
#include "view/charts/ticks.h"

namespace orrery::charts {
namespace {

using namespace literals;
using Catch::Contains;

run_file::RunFile record_leader_crash(const std::string& path, const char* seed) {
  test::run_command(ORRERY_PROGRAM, {"run", "leader-election/leader-crash", "--seed", seed, "--trace", path});
  return run_file::RunFile::open(path).value();
}

bool always_continue(double /*share*/) { return true; }

std::string texts_in(const picture::Lane& lane) {
  std::string texts;
  for (const Shape& shape : lane.shapes) texts += shape.text + "|";
  return texts;
}

TEST_CASE("a round step is the next of 1, 2 and 5 times a power of ten") {
  for (const auto& [least, step] : {std::pair(1.0, 1.0), {1.1, 2.0}, {0.003, 0.005}, {2e8, 2e8}, {51.0, 100.0}})
    CHECK(round_step(least) == Approx(step));
}

TEST_CASE("an axis has the preferred ticks only if all their labels fit") {
  const std::vector<double> preferred{0, 3, 100};
  const auto second_tick = [&](double pixels) {
    return choose_ticks({0, 100, 0, pixels}, [](double) { return "10"; }, preferred).at(1).value;
  };
  CHECK(second_tick(1000) == 3);
  CHECK(second_tick(400) == 20);
}

TEST_CASE("each part of a chart is one group of its SVG, with escaped texts") {
  Shapes shapes;
  for (int i = 0; i < 2; ++i) add_part(shapes, "bar", {box({}, {9, 9}, {Ink::good}), label({}, "a&b")}, "<tip>");
  const std::string svg = chart_svg({10, 10, shapes, "</title>"});
  CHECK_THAT(svg, Contains("<title>&lt;/title&gt;</title>"));
  CHECK_THAT(svg, Contains(">a&amp;b</text>\n</g>\n<g class=\"bar\"><title>&lt;tip&gt;</title>"));
  CHECK(chart_svg({}).empty());
}

TEST_CASE("the charts of a run show an expectation's result once its period has been seen") {
  const test::TemporaryFolder folder;
  const run_file::RunFile file = record_leader_crash(folder.file("a.orrery"), "1");
  MetricCharts panel(file, "", always_continue);
  panel.read(0);
  REQUIRE_FALSE(panel.error());
  const std::size_t row = panel.lane_of({"unknown", "success_rate of client"}).value_or(0);
  picture::Viewport viewport{Instant::start(), file.reached()};
  const picture::Lane lane = panel.lanes(viewport).at(row);
  CHECK(lane.label == "Success rate");
  CHECK_THAT(texts_in(lane), Contains("✓ ") && Contains(" overall|"));
  CHECK(panel.captions(Instant::at(5_s)).at(row) == "now 100%");
  CHECK_THAT(panel.probe(row, Instant::at(5_s)).tip, Contains("5.000 s to ") && Contains("at least"));
  viewport.seen = Instant::at(1_s);
  CHECK_THAT(texts_in(panel.lanes(viewport).at(row)), !Contains("✓") && !Contains("overall"));
}

TEST_CASE("the charts of two runs fill the view, and the other run is dashed") {
  const test::TemporaryFolder folder;
  const run_file::RunFile own = record_leader_crash(folder.file("a.orrery"), "1");
  const run_file::RunFile other = record_leader_crash(folder.file("b.orrery"), "2");
  MetricCharts panel(own, other.path(), always_continue);
  panel.read(0);
  const picture::Viewport viewport{Instant::start(), own.reached()};
  const picture::Lane lane = panel.lanes(viewport).at(0);
  CHECK(lane.height == viewport.height);
  CHECK(std::ranges::any_of(lane.shapes, [](const Shape& one) { return one.is_dashed && one.points.size() > 50; }));

  MetricCharts missing(own, folder.file("none.orrery"), always_continue);
  missing.read(0);
  CHECK_THAT(missing.error().value_or(""), Contains("none.orrery"));
  CHECK(missing.lanes(viewport).empty());
}

}  // namespace
}  // namespace orrery::charts
