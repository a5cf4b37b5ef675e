#include "view/recorded_batches.h"

#include <catch2/catch.hpp>

namespace orrery::scene {

TEST_CASE("a recorded batch draws its bars and published values on one scale") {
  const auto batches = parse_recorded_batches(R"([{"name": "a", "measure": "calls", "outcome": "", "table": [],
    "levels": [{"name": "few", "simulated": [10, "10"], "published": [40, "40"]},
               {"name": "many", "simulated": [20, "20"]}]}])");
  const picture::Diagram drawn = batch_picture(batches.at(0));
  std::vector<double> starts, ends, marks;
  for (const picture::Shape& shape : drawn.shapes) {
    if (shape.symbol == picture::Symbol::diamond) marks.push_back(shape.points.at(0).x);
    if (shape.fill.ink != picture::Ink::serving) continue;
    starts.push_back(shape.points.at(0).x);
    ends.push_back(shape.points.at(1).x);
  }
  const double unit = ends.at(0) - starts.at(0);
  CHECK(unit > 20);
  CHECK(std::abs(ends.at(1) - starts[0] - 2 * unit) < 2);
  CHECK(std::abs(marks.at(0) - starts[0] - 4 * unit) < 3);
  CHECK(marks[0] < drawn.width);
}

TEST_CASE("malformed recorded results are left out") {
  for (const char* text : {"", "[", "7", R"([{"name": "a"}])"}) CHECK(parse_recorded_batches(text).empty());
}

}  // namespace orrery::scene
