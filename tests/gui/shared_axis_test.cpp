#include "presenters/shared_axis.h"

#include <catch2/catch.hpp>

#include "gui/run_files.h"
#include "views/panels/panel_tabs.h"

namespace orrery::gui {

TEST_CASE("the axis follows a passage until the user moves it, and then follows the next one") {
  const test::MadeRun run("leader-election/first-election");
  const auto session = run.session();
  SharedAxis& axis = SharedAxis::of(*session);
  const view::TimeSpan passage{Instant::at(Duration::milliseconds(160)), Duration::milliseconds(10)};
  axis.follow(passage, false);
  const view::TimeSpan following = axis.span();
  axis.zoom(2, passage.from);
  const view::TimeSpan chosen = axis.span();
  REQUIRE(chosen != following);
  axis.follow(passage, false);
  CHECK(axis.span() == chosen);
  axis.follow(std::nullopt, false);
  axis.follow(passage, false);
  CHECK(axis.span() == following);
}

TEST_CASE("of the panels, only the space-time diagram zooms to a passage") {
  const test::MadeRun run("circuit-breaker/first-trip");
  const auto session = run.session();
  SharedAxis& axis = SharedAxis::of(*session);
  const view::TimeSpan whole = axis.span();
  PanelTabs tabs(*session, Panel::Place::belowStage, nullptr);
  tabs.choose("breaker");
  tabs.setOpen(true);
  axis.follow(view::TimeSpan{Instant::at(Duration::seconds(2)), Duration::milliseconds(1)}, false);
  CHECK(axis.span() == whole);
  tabs.choose("spacetime");
  CHECK(axis.span().length < Duration::milliseconds(2));
  tabs.choose("breaker");
  CHECK(axis.span() == whole);
}

}  // namespace orrery::gui
