// "Find a failure", with real searches.
#include "views/window/failure_finder.h"

#include <QAction>
#include <QFile>
#include <QLabel>
#include <QPushButton>
#include <QTemporaryDir>

#include <catch2/catch.hpp>

#include "editing/branch_scenario.h"
#include "gui/gallery_window.h"
#include "gui/patience.h"
#include "presenters/branches.h"
#include "views/common/failure_note.h"
#include "views/compare/compare_room.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"
#include "views/panels/charts.h"
#include "views/stage/stage.h"
#include "views/window/run_room.h"

namespace orrery::gui {
namespace {

// A projection that saves its offset apart from its view applies a change twice after a crash.
const QString kProjectionWithFlaw = QStringLiteral(R"(orrery: 1
title: A <b>flawed</b> projection
run_for: 2s
system:
  buyer: { kind: client, arrivals: poisson rate=30/s, mix: { add: 100% }, calls: { stock: { timeout: 100ms } } }
  stock: { kind: service, data: key-value, service_time: 1ms }
  page: { kind: read-model, follows: stock, projection: { checkpoint: after-view } }
)");

const QString kSoundCluster = QStringLiteral(R"(orrery: 1
title: One server
run_for: 1s
system:
  server: { kind: raft, count: 1 }
)");

struct FinderWindow : GalleryWindow {
  void run(const QString& text) {
    QFile file(folder.filePath("design.yaml"));
    REQUIRE(file.open(QIODevice::WriteOnly));
    file.write(text.toUtf8());
    file.close();
    window.open(file.fileName());
    REQUIRE(test::comes(opened));
  }
  QString said() const {
    QString all;
    for (const QLabel* label : finder.findChildren<QLabel*>()) all += label->text() + '\n';
    return finder.isVisible() ? all : QString();
  }
  bool comesToSay(const QString& words) const {
    return QTest::qWaitFor([&] { return said().contains(words); }, test::kPatienceMs);
  }
  void click(const QString& text) {
    for (QPushButton* button : finder.findChildren<QPushButton*>())
      if (button->text() == text && button->isVisible()) return button->click();
    FAIL("no button " << text.toStdString());
  }
  RunRoom& roomOfFinding() {
    REQUIRE(QTest::qWaitFor([&] { return window.room() != nullptr && window.room()->note().text().contains("Found"); },
                            test::kPatienceMs));
    return *window.room();
  }

  QTemporaryDir folder;
  FailureFinder& finder = *window.findChild<FailureFinder*>();
};

TEST_CASE("a variant and its found failure are compared by name, each with a curve of its losses (long)") {
  FinderWindow one;
  one.window.open("publish-subscribe/fail-over");
  REQUIRE(test::comes(one.opened));
  one.finder.action()->trigger();
  RunRoom& room = one.roomOfFinding();
  emit room.comparisonWanted(0, room.branch());
  REQUIRE(QTest::qWaitFor([&] { return one.window.compareRoom() != nullptr; }, test::kPatienceMs));
  CompareRoom& compared = *one.window.compareRoom();
  REQUIRE(QTest::qWaitFor([&] { return compared.comparison().found().has_value(); }, test::kPatienceMs));
  for (QAction* action : compared.actions())
    if (action->text() == "Differences") action->trigger();
  const auto& charts = *compared.findChild<ChartsView*>();
  REQUIRE(QTest::qWaitFor([&] { return charts.isReady(); }, test::kPatienceMs));
  CHECK(compared.stage(0).accessibleName() == "Stage of Leader only (acks=1)");
  CHECK(compared.stage(1).accessibleName().startsWith("Stage of Found: "));
  CHECK(compared.summary().contains("Invariant “nothing lost”"));
  for (const Comparison::Side& side : compared.comparison().sides()) {
    const auto table = readSeries(side.session->file().path(), 20, [](double) { return true; });
    REQUIRE(table);
    const auto lost = std::ranges::find(table->series, "lost_messages", &Series::metric);
    REQUIRE(lost != table->series.end());
    CHECK(lost->isRunningTotal);
    CHECK(lost->values.front().value_or(0) == 0);
    CHECK(lost->values.back().value_or(0) > 0);
  }
}

TEST_CASE("a found failure opens as a branch at its violation, with the causal chain", "[slow]") {
  FinderWindow one;
  one.run(kProjectionWithFlaw);
  one.finder.action()->trigger();
  CHECK(one.said().contains("Searching"));
  RunRoom& room = one.roomOfFinding();
  CHECK_FALSE(one.finder.isVisible());
  CHECK(room.branches().parentOf(room.branch()) == 0);
  CHECK(room.note().text().contains("the invariant “view matches source” is violated"));

  const RunSession& session = room.session();
  const RunResult result = session.file().result().value_or(RunResult());
  const auto violated = std::ranges::find(result.invariants, "view-is-fold", &InvariantFinding::name);
  REQUIRE(violated != result.invariants.end());
  REQUIRE_FALSE(violated->breaches.empty());
  CHECK(session.event() == violated->breaches.front().record);
  CHECK(session.isInChain(session.event()));
  CHECK(session.chain().causes.size() > 1);
  CHECK_FALSE(session.isCovered());

  room.disconnect(&one.window);  // which would ask for a file name
  QSignalSpy saves(&room, &RunRoom::saveWanted);
  emit room.note().linkActivated("mend");
  CHECK(saves.count() == 1);
  const std::string saved = scenarioOfBranch(session.file().head()).value_or("");
  CHECK(saved.starts_with("# Fails with --seed " + std::to_string(result.seed) + "\n"));
  CHECK_THAT(saved, Catch::Contains("faults:"));
}

TEST_CASE("the search for a failure takes the editor's draft, unless it has errors (long)") {
  FinderWindow one;
  one.finder.action()->trigger();
  CHECK(one.said().contains("No scenario is shown"));
  one.click("Close");

  one.window.openDraft(draftOf(emptyTemplate()));
  one.finder.action()->trigger();
  CHECK(one.said().contains("The scenario has errors"));
  one.click("Close");

  one.window.openDraft({one.folder.filePath("new.yaml"), {}, kProjectionWithFlaw, kProjectionWithFlaw, true});
  REQUIRE(test::comes(one.opened));
  const ScenarioEditor* own = one.window.desk().editor();
  one.finder.action()->trigger();
  CHECK(one.roomOfFinding().scenarioText().contains("faults:"));
  // The finding is a document of its own, and the user's is still there.
  CHECK(one.window.desk().editor() != own);
  emit one.window.room()->branchChosen(0);
  REQUIRE(QTest::qWaitFor([&] { return one.window.desk().editor() == own; }, test::kPatienceMs));
  CHECK(one.window.desk().editor()->draft().text() == kProjectionWithFlaw);
}

TEST_CASE("the search for a failure checks the user's expectations, unless it is told not to (long)") {
  FinderWindow one;
  one.run(R"(orrery: 1
title: One service
run_for: 1s
system:
  user: { kind: client, arrivals: constant rate=20/s, calls: { web: { timeout: 100ms } } }
  web: { kind: service }
expect:
  - { metric: success_rate, at_least: 99% }
)");
  one.finder.action()->trigger();
  CHECK(one.said().contains("its expectations"));
  one.click("Ignore the expectations");
  REQUIRE(one.comesToSay("No invariant was checked in 200 runs"));
  CHECK(one.said().contains("This system has no invariants"));
  CHECK(one.said().contains("expectations were not checked"));
  one.click("Include the expectations");
  RunRoom& room = one.roomOfFinding();
  CHECK(room.note().text().contains("an expectation fails"));
  CHECK(verdict_of(room.session().file().result().value_or(RunResult())) == Verdict::failed);
}

TEST_CASE("a search without a finding says so, and can be continued and cancelled (long)") {
  FinderWindow one;
  one.run(kSoundCluster);
  one.finder.action()->trigger();
  REQUIRE(one.comesToSay("No failure found in 200 runs"));
  CHECK(one.said().contains("No run exercised these invariants"));
  one.click("Keep searching");
  REQUIRE(one.comesToSay("No failure found in 400 runs"));
  one.click("Keep searching");
  one.click("Cancel");
  test::letPass(50);
  CHECK_FALSE(one.finder.isVisible());
  CHECK(one.window.room()->branches().count() == 1);
}

TEST_CASE("a search that cannot run reports why") {
  const auto errorOf = [](const QString& program, const QString& text) {
    FailureSearch search(program);
    QString error;
    QObject::connect(&search, &FailureSearch::ended, [&](const SearchOutcome& outcome) { error = outcome.error; });
    search.start({"design.yaml", 1, {}, {}, text}, 1, 1);
    CHECK(QTest::qWaitFor([&] { return !error.isEmpty(); }, test::kPatienceMs));
    return error;
  };
  CHECK(errorOf(ORRERY_PROGRAM, kSoundCluster + "colour: red\n").contains("unknown key 'colour'"));
  CHECK(errorOf("/no/such/program", kSoundCluster).contains("cannot be started"));
}

}  // namespace
}  // namespace orrery::gui
