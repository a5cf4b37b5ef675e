// Batches in the window, with real runs.
#include "views/compare/batch_room.h"

#include <algorithm>

#include <QComboBox>
#include <QDir>
#include <QFile>
#include <QLabel>
#include <QSpinBox>
#include <QToolTip>

#include "gui/batch_window.h"
#include "gui/patience.h"
#include "gui/run_files.h"
#include "views/common/top_bar.h"
#include "views/compare/compare_room.h"
#include "views/compare/runs_chart.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"
#include "views/window/run_room.h"

namespace orrery::gui {
namespace {

TEST_CASE("the rows of a batch have the titles of its variants") {
  BatchWindow one;
  one.window.open(one.write("rings.experiment.yaml",
                            "experiment: 1\ntitle: Rings\nscenario: sharding/first-rebalance\nseeds: 1..2\n"));
  REQUIRE(one.window.showsBatch());
  one.finish();
  CHECK(one.page().chart().textEquivalent().contains("Modulo hashing"));
  CHECK(one.answer().contains("“Modulo hashing”"));
}

QByteArray bytesOfFile(const QString& path) {
  QFile file(path);
  REQUIRE(file.open(QIODevice::ReadOnly));
  return file.readAll();
}

TEST_CASE("watching the runs of a batch never edits a document", "[slow]") {
  BatchWindow one;
  EditorDesk& desk = one.window.desk();
  const auto edit = [&](const QString& text) {
    one.opened.clear();
    desk.edit(text.toStdString());
    REQUIRE(test::comes(one.opened));
  };
  const QByteArray text =
      "orrery: 1\ntitle: Mine\nsystem:\n  server: { kind: raft, count: 3 }\n"
      "result: No leader for {leaderless_time of server}.\n";
  const QString path = one.write("mine.yaml", text + "run_for: 2s\n");
  one.window.open(path);
  REQUIRE(test::comes(one.opened));
  QString edited = text + "run_for: 1s\n";
  edit(edited);
  ScenarioEditor* own = desk.editor();
  emit one.window.room()->variationWanted();
  one.page().chooseSetting("system.server.count");
  one.vary("3, 5", 2);
  one.finish();
  const experiment::SeedFigure run = one.page().batch().results().runs[0][1].at(1);
  CHECK(one.watch(1, run).info().nodes.size() == 5);
  CHECK(own->draft().text() == edited);
  desk.questions().fileName = [](const QString&) { return QString(); };
  CHECK_FALSE(desk.save());

  const auto goBackAndSave = [&] {
    one.escape();
    emit one.page().topBar().backWanted();
    REQUIRE(desk.editor() == own);
    CHECK(desk.save());
    CHECK(QString(bytesOfFile(path)) == edited);
  };
  goBackAndSave();

  // A text with an error is ahead of its latest run.
  edited += "unfinished: true\n";
  desk.edit(edited.toStdString());
  emit one.page().runWanted(one.page().batch().orderOf(1, run.seed));
  goBackAndSave();

  // A copy that the user has changed is a document too.
  one.escape();
  one.watch(1, run);
  ScenarioEditor* copy = desk.editor();
  edit(text + "run_for: 500ms\n");
  one.escape();
  one.watch(1, run);
  CHECK(copy->draft().text().contains("run_for: 500ms"));
}

TEST_CASE("Back leads to the gallery if a run of the batch has just closed an empty system") {
  BatchWindow one;
  one.window.openDraft(draftOf(emptyTemplate()));
  REQUIRE(one.window.sketch() != nullptr);
  one.window.open(
      one.write("e.experiment.yaml", "experiment: 1\nscenario: leader-election/first-election\nseeds: 1\n"));
  one.finish();
  emit one.page().runWanted(one.page().batch().orderOf(0, 1));
  emit one.page().topBar().backWanted();
  CHECK(one.window.sketch() == nullptr);
  CHECK_FALSE(one.window.showsBatch());
}

TEST_CASE("a measure's window is told in words", "[slow]") {
  BatchWindow one;
  one.window.runScenario({"leader-election/leader-crash", 1, {}, {}});
  REQUIRE(test::comes(one.opened));
  emit one.window.room()->variationWanted();
  one.vary("150ms..300ms", 2);
  one.finish();
  CHECK_THAT(one.answer().toStdString(), Catch::Contains("from the crash to 10 s"));
}

TEST_CASE("a varied setting: a click shows that run, Escape keeps the results, and a saved batch opens again",
          "[slow]") {
  BatchWindow one;
  one.offerVariation();
  one.vary("75ms..150ms, 300ms..600ms", 6);
  one.finish();
  const QString answer = one.answer();
  CHECK(answer.contains("shorter with election timeout 75 ms to 150 ms than with election timeout 300 ms to 600 ms"));
  const auto runs = one.page().batch().results().runs[0][1];
  REQUIRE(runs.size() == 6);
  const auto longest =
      *std::max_element(runs.begin(), runs.end(), [](const auto& a, const auto& b) { return a.figure < b.figure; });

  const run_file::Head& head = one.watch(1, longest).head();
  CHECK_FALSE(one.window.showsBatch());
  CHECK(head.seed == longest.seed);
  CHECK(head.overrides.back().second == "300ms..600ms");
  for (const bool showsBatch : {true, false, true}) {
    one.escape();
    CHECK(one.window.showsBatch() == showsBatch);
  }
  CHECK(one.answer() == answer);

  QSignalSpy compared(&one.window, &MainWindow::compareOpened);
  one.click(1, longest, Qt::ShiftModifier);
  REQUIRE(test::comes(compared));
  const Comparison& both = one.window.compareRoom()->comparison();
  const auto& medians = one.page().batch().results().summary;
  CHECK((medians && both.sides()[0].session->file().head().seed == medians->figures[0][1].median_seed));
  REQUIRE(QTest::qWaitFor([&] { return both.found().has_value(); }, test::kPatienceMs));
  const auto& found = both.found();
  CHECK((found && both.sides()[0].session->time() == found->partsAt));
  one.escape();
  CHECK(one.window.showsBatch());

  // A mistyped value costs no results.
  one.vary("soon", 2);
  one.finish();
  CHECK(one.label("Error details").contains("soon"));
  CHECK(one.answer() == answer);

  one.page().questions().unsaved = [] { return QMessageBox::Cancel; };
  CHECK_FALSE(one.window.close());
  QString saved = one.folder.filePath("saved");
  one.page().questions().unsaved = [] { return QMessageBox::Save; };
  one.page().questions().folder = [&](const QString&) { return saved; };
  REQUIRE(one.page().mayDiscard());
  CHECK(QFile::exists(saved + "/report.html"));
  CHECK_FALSE(one.page().save());  // the folder holds results now
  one.window.open(saved);
  CHECK_FALSE(one.page().batch().isUnsaved());
  CHECK(one.answer() == answer);
}

TEST_CASE(
    "a draft without a result is searched for its capacity, with its own files and its expectation as the target "
    "(long)") {
  BatchWindow one;
  one.write("times.csv", "duration\n10ms\n10ms\n");
  const QString text = R"(orrery: 1
title: Mine
run_for: 5s
system:
  user: { kind: client, arrivals: constant rate=40/s, calls: { web: { timeout: 100ms } } }
  web: { kind: service, service_time: empirical file=times.csv }
expect:
  - { metric: success_rate, at_least: 99% }
)";
  one.window.openDraft({one.folder.filePath("mine.yaml"), {}, text, text, true});
  REQUIRE(test::comes(one.opened));
  emit one.window.room()->variationWanted();
  one.page().findChild<QComboBox*>("question")->setCurrentIndex(1);
  one.page().findChild<QSpinBox*>()->setValue(2);
  one.pressRun();
  one.finish();
  CHECK(one.label("Error details") == QString());
  // One worker that takes 10 ms serves 100 requests a second.
  CHECK_THAT(one.answer().toStdString(), Catch::Contains("largest") && Catch::Contains("rate=100/s"));
}

TEST_CASE("a cancelled batch keeps its finished runs and says that it is incomplete (long)") {
  BatchWindow one;
  one.offerVariation();
  SeedBatch& batch = one.page().batch();
  one.vary("100ms..200ms", 2);
  one.finish();
  one.vary("75ms..150ms, 150ms..300ms", 2000);
  REQUIRE(QTest::qWaitFor([&] { return batch.done() >= 3; }, test::kPatienceMs));
  one.pressRun();
  const auto& partial = batch.results().summary;
  CHECK((partial && partial->runs >= 3));
  CHECK(one.label("Outcomes of the runs").contains("Incomplete"));
  CHECK(one.label("Error details").contains("cancelled"));
  CHECK(batch.save(one.folder.filePath("part")) == QString());
}

TEST_CASE("an experiment file and its results show the command's sentence, and titles stay text (long)") {
  BatchWindow one;
  const QString scenario = one.write("mine.yaml", R"(orrery: 1
title: <b>Bold</b> & <img src=x>
run_for: 1s
system:
  server: { kind: raft, count: 3 }
)");
  const QString experiment = one.write("mine.experiment.yaml", R"(experiment: 1
title: <h1>Sizes</h1>
scenario: mine.yaml
vary:
  - system.server.count: [3, 5]
measures: [leaderless_time of server]
seeds: 1..3
)");
  const QString results = one.folder.filePath("out");
  const auto command =
      test::run_command(ORRERY_PROGRAM, {"batch", experiment.toStdString(), "--out", results.toStdString()});
  INFO(command.err);
  REQUIRE(command.exit_code == 0);
  const QString printed = QString::fromStdString(command.out).simplified();

  one.window.open(experiment);
  REQUIRE(one.window.showsBatch());
  one.finish();
  const QString answer = one.answer();
  CHECK(answer.contains("leaderless"));
  CHECK(printed.contains(answer));

  one.page().questions().unsaved = [] { return QMessageBox::Discard; };
  REQUIRE(QFile::remove(scenario));
  one.window.open(results + "/results.sqlite");
  CHECK(one.answer() == answer);
  CHECK(one.page().title() == "<h1>Sizes</h1>");
  CHECK(one.watch(1, one.page().batch().results().runs[0][1][2]).info().nodes.size() == 5);
  CHECK(one.window.room()->order().draft.contains("kind: raft"));

  QToolTip::showText({}, "<b>tip</b>", &one.window);
  int shown = 0;
  for (QWidget* widget : QApplication::allWidgets())
    if (auto* label = qobject_cast<QLabel*>(widget);
        label != nullptr && label->isVisible() &&
        (label->text().contains("<b>Bold") || label->text() == "<b>tip</b>")) {
      ++shown;
      CHECK(label->textFormat() == Qt::PlainText);
    }
  CHECK(shown >= 2);
}

TEST_CASE("results of format 1 open unchanged, and their runs can be watched") {
  BatchWindow one;
  const auto packed =
      test::run_command("/bin/gzip", {"-dc", ORRERY_SOURCE_DIR "/tests/compatibility/released/results.v1.sqlite.gz"});
  const QString path = one.write("old.db", QByteArray::fromStdString(packed.out));
  const auto command = readCommand({path.toStdString()});
  REQUIRE(command);
  one.window.carryOut(*command);
  REQUIRE(one.window.showsBatch());
  const experiment::SeedFigure run = one.page().batch().results().runs[0][0].at(0);
  CHECK(one.watch(0, run).head().seed == run.seed);
  CHECK(bytesOfFile(path).toStdString() == packed.out);
  CHECK(QDir(one.folder.path()).entryList(QDir::Files) == QStringList{"old.db"});

  CHECK_FALSE(readCommand({path.toStdString(), "--seed", "2"}));
  CHECK_FALSE(readCommand({one.folder.path().toStdString()}));
  one.window.open(one.write("results.sqlite", "damaged"));
  CHECK(one.window.failure().contains("results.sqlite"));
  CHECK(one.page().batch().results().runs[0][0].at(0).seed == run.seed);
}

}  // namespace
}  // namespace orrery::gui
