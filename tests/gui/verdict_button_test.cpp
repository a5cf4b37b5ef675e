// The verdict above the stage, whatever columns are shown.
#include "views/common/verdict_button.h"

#include <fstream>

#include <QSettings>
#include <QSignalSpy>
#include <QTest>
#include <QTextBrowser>
#include <catch2/catch.hpp>

#include "gui/patience.h"
#include "gui/reference_runs.h"
#include "run/run_file/closing.h"
#include "views/editor/editor_desk.h"
#include "views/stage/stage.h"
#include "views/window/main_window.h"
#include "views/window/run_room.h"

namespace orrery::gui {
namespace {

TEST_CASE("a run without a result counts its pending expectations") {
  ExpectationList open;
  open.lines.push_back({std::nullopt, "claim", "at most 1"});
  CHECK(open.summary() == "○ 1 pending");
}

TEST_CASE("an invariant that was expected to hold says how it was violated, without repeating its name") {
  const QTemporaryDir folder;
  const std::string path = folder.filePath("lost.yaml").toStdString();
  std::ofstream(path) << R"(orrery: 1
title: Lost disk
run_for: 2s
system:
  user: { kind: client, mix: { put: 100% }, arrivals: constant rate=50/s, calls: { store: { timeout: 100ms } } }
  store: { kind: service, data: key-value }
faults: [{ at: 1s, crash: store, disk: lose, for: 10ms }]
expect: [{ invariants: no-lost-writes }]
)";
  const test::MadeRun run(path);
  const auto session = run.session();
  const ExpectationLine line = expectationsOf(*session, run_file::scenario_of(session->file())).lines.at(0);
  CHECK(line.claim == "invariant “no lost writes”");
  CHECK(line.verdict == Verdict::failed);
  CHECK_THAT(line.figure, !Catch::Contains("no-lost-writes"));
  CHECK(expectationsOf(*session, run_file::scenario_of(session->file())).acceptLine == "accept: [lost writes at store]");
}

TEST_CASE("a failed expectation is seen in the top bar, and explained by a click or by V") {
  QSettings().clear();
  // Nobody stands for election within the time that is expected.
  const test::MadeRun run("leader-election/leader-crash", {"--set", "system.server.election_timeout=1s..1500ms"});
  MainWindow window{ORRERY_PROGRAM};
  window.resize(1400, 900);
  window.show();
  window.openRunFile(QString::fromStdString(run.path()));
  REQUIRE(window.room() != nullptr);
  window.desk().open();
  QTest::qWait(1);
  auto* button = window.room()->findChild<VerdictButton*>();
  REQUIRE(button != nullptr);
  CHECK(button->isVisible());
  CHECK(button->text().startsWith("✗ 2 expectations missed"));
  CHECK(button->toolTip().contains("(V)"));
  const auto opens = [&](auto act) {
    window.room()->bringToFront("stage");
    act();
    const auto* list = window.findChild<VerdictView*>();
    const QString told =
        list != nullptr && list->isVisible() ? list->findChild<QTextBrowser*>()->toPlainText() : QString();
    return told.contains("The run fails") && told.contains("Leaderless time of server") &&
           told.section("As expected", 0, 0).contains("Not as expected");
  };
  CHECK(opens([&] { button->click(); }));
  CHECK(opens([&] { QTest::keyClick(&window.room()->stage(), Qt::Key_V); }));
  window.room()->session().setCovered(true);
  CHECK_FALSE(button->isVisible());
  QSettings().clear();
}

}  // namespace
}  // namespace orrery::gui
