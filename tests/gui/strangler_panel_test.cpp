#include "view/patterns/strangler_fig/route_history.h"

#include <fstream>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "gui/reference_runs.h"

namespace orrery::gui {

using namespace orrery::literals;

TEST_CASE("a migration shows where routes stand, and how many entities both systems hold differently (long)") {
  const test::MadeRun run("strangler-fig/half-written", {"--variant", "twice"});
  const auto session = run.session();

  view::RouteHistory history(session->file());
  while (history.readOn(5000)) {
  }
  REQUIRE(history.lanes().size() == 1);
  const view::RouteLane& lane = history.lanes().front();
  CHECK(lane.name == "orders");
  CHECK(lane.pieces.back().step.stage == strangler::Stage::shadow);
  const auto differing = [&](Duration at) { return lane.dataAt(Instant::at(at)).differing; };
  CHECK(differing(9_s) < 10);
  CHECK(differing(15_s) > 20);
}

TEST_CASE("each of two migrations shows the figures that it has alone", "[slow]") {
  const auto migration = [](std::string_view name, int rate, std::string_view lag) {
    return fmt::format(R"(
  {0}-user: {{ kind: client, arrivals: constant rate={1}/s, mix: {{ put: 100% }}, calls: {{ {0}-facade: {{}} }} }}
  {0}-facade: {{ kind: facade, captures: {0}-capture, calls: {{ {0}-old: {{}}, {0}-new: {{}} }} }}
  {0}-migration: {{ kind: migration, facades: {0}-facade, plan: shadow }}
  {0}-capture: {{ kind: change-capture, lag: {2}, calls: {{ {0}-old: {{}}, {0}-new: {{}} }} }}
  {0}-old: {{ kind: service, data: key-value }}
  {0}-new: {{ kind: service, data: key-value }})",
                       name, rate, lag);
  };
  // The requests, the copied share and the differing entities, ten times a second.
  const auto figures = [](const std::string& groups, std::size_t facade) {
    const QTemporaryDir folder;
    const std::string path = folder.filePath("migrations.yaml").toStdString();
    std::ofstream(path) << "orrery: 1\ntitle: Migrations\nrun_for: 4s\ncall_defaults: { timeout: 1s }\nsystem:" << groups;
    const test::MadeRun run(path);
    const auto session = run.session();
    view::RouteHistory history(session->file(), facade);
    while (history.readOn(5000)) {
    }
    const view::RouteLane& lane = history.lanes().at(0);
    std::vector<std::tuple<std::int64_t, double, std::uint32_t>> samples;
    for (Instant time = Instant::start(); time < Instant::at(4_s); time = time + 100_ms)
      samples.emplace_back(lane.between(Instant::start(), time).requests(), lane.dataAt(time).copied,
                           lane.dataAt(time).differing);
    return samples;
  };
  const std::string shop = migration("shop", 50, "1s"), bank = migration("bank", 20, "10ms");
  const auto shopAlone = figures(shop, 0), bankAlone = figures(bank, 0);
  CHECK(std::get<2>(shopAlone.back()) > std::get<2>(bankAlone.back()));
  CHECK(figures(shop + bank, 0) == shopAlone);
  CHECK(figures(shop + bank, 1) == bankAlone);
}

}  // namespace orrery::gui
