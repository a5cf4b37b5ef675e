// The window's runs without the window.
#include "presenters/workspace.h"

#include <QSignalSpy>
#include <QTest>
#include <catch2/catch.hpp>

#include "gui/patience.h"
#include "support/locations.h"

namespace orrery::gui {
namespace {

using namespace literals;
using Place = Workspace::WayBack::Place;

RunOrder electionAtSeed(std::uint64_t seed) { return {"leader-election/first-election", seed, {}, {}}; }

struct OpenWorkspace {
  OpenWorkspace() {
    Branches& first = workspace.beginNext();
    showOnceEnded(first, first.run(electionAtSeed(1)));
  }
  void showOnceEnded(Branches& branches, int branch) {
    REQUIRE(QTest::qWaitFor([&] { return branches.progress(branch) == Branches::Progress::ended; }, test::kPatienceMs));
    REQUIRE(workspace.wants(branches, branch));
    workspace.show(branches, branch);
  }
  int change(std::uint64_t seed, std::optional<int> document = {}) {
    return workspace.change(electionAtSeed(seed), "Another seed", Instant::at(300_ms), std::nullopt, document);
  }
  Branches& runs() const { return *workspace.runs(); }

  Workspace workspace{ORRERY_PROGRAM};
};

TEST_CASE_METHOD(OpenWorkspace, "the present runs stay until the first run of the next scenario is shown") {
  const QPointer present(workspace.runs());
  Branches& next = workspace.beginNext();
  const QSignalSpy changed(&workspace, &Workspace::changed);
  const int first = next.run(electionAtSeed(2));
  CHECK(workspace.isStarting());
  CHECK_FALSE(changed.isEmpty());
  CHECK(workspace.runs() == present);
  showOnceEnded(next, first);
  CHECK(present.isNull());
  CHECK(workspace.runs() == &next);
  CHECK(workspace.coming() == nullptr);
  CHECK_FALSE(workspace.isStarting());
}

TEST_CASE_METHOD(OpenWorkspace, "a change supersedes the one that is still starting, and keeps its moment") {
  const int first = workspace.change(electionAtSeed(2), "Seed 2", Instant::at(300_ms), Instant::at(700_ms), {});
  const int second = change(3);
  CHECK(runs().progress(first) == Branches::Progress::failed);
  CHECK_FALSE(workspace.wants(runs(), first));
  CHECK(workspace.wants(runs(), second));
  CHECK(runs().parentOf(second) == 0);
  CHECK(workspace.wantedMoment() == Instant::at(700_ms));
  workspace.beginNext().run(electionAtSeed(4));
  workspace.supersede();
  CHECK_FALSE(workspace.wants(runs(), second));
  CHECK_FALSE(workspace.isStarting());
}

TEST_CASE_METHOD(OpenWorkspace, "the next scenario supersedes a change that is still starting") {
  const int changed = change(2);
  REQUIRE(workspace.wants(runs(), changed));
  workspace.beginNext();
  CHECK_FALSE(workspace.wants(runs(), changed));
}

TEST_CASE_METHOD(OpenWorkspace, "a run that is made only to be compared is made once, and is not shown") {
  const int aside = runs().runAside(0, electionAtSeed(2), "Another seed");
  CHECK(runs().runAside(0, electionAtSeed(2), "Another seed") == aside);
  CHECK_FALSE(workspace.wants(runs(), aside));
}

TEST_CASE_METHOD(OpenWorkspace, "Back leads from a changed copy to the run that it was made of") {
  CHECK(workspace.wayBack(false).place == Place::startScreen);
  CHECK(workspace.wayBack(true).place == Place::lesson);
  const int own = change(2);
  showOnceEnded(runs(), own);
  CHECK(workspace.wayBack(false).place == Place::startScreen);
  showOnceEnded(runs(), change(3, Branches::newDocument()));
  showOnceEnded(runs(), change(4));
  CHECK(workspace.wayBack(true).place == Place::original);
  CHECK(workspace.wayBack(true).original == own);
}

TEST_CASE_METHOD(OpenWorkspace, "Back leads from a changed run of a batch to its results") {
  workspace.varyShown({});
  const int chosen = workspace.runOfBatch(electionAtSeed(5), "Seed 5");
  CHECK(workspace.runOfBatch(electionAtSeed(5), "Seed 5") == chosen);
  showOnceEnded(runs(), chosen);
  CHECK(runs().documentOf(chosen) != runs().documentOf(0));
  showOnceEnded(runs(), change(6));
  CHECK(workspace.wayBack(false).place == Place::batch);

  workspace.varyOther();
  CHECK(workspace.wayBack(false).place == Place::original);
  workspace.runOfBatch(electionAtSeed(5), "Seed 5");
  CHECK(workspace.batchRuns() == workspace.coming());
}

}  // namespace
}  // namespace orrery::gui
