#include "presentation/patterns/strangler_fig/route_history.h"

#include <catch2/catch.hpp>

#include "gui/reference_runs.h"

namespace orrery::gui {

using namespace orrery::literals;

TEST_CASE("a migration shows where routes stand, and how many entities both systems hold differently (long)") {
  const test::MadeRun run("strangler-fig/half-written", {"--variant", "twice"});
  const auto session = run.session();

  RouteHistory history(session->file());
  while (history.readOn(5000)) {
  }
  REQUIRE(history.lanes().size() == 1);
  const RouteLane& lane = history.lanes().front();
  CHECK(lane.name == "orders");
  CHECK(lane.pieces.back().step.stage == strangler::Stage::shadow);
  const auto differing = [&](Duration at) { return lane.dataAt(Instant::at(at)).differing; };
  CHECK(differing(9_s) < 10);
  CHECK(differing(15_s) > 20);
}

}  // namespace orrery::gui
