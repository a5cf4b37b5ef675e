// Findings and Explain in the Verdict panel, with real reruns.
#include "presenters/explainer.h"

#include <QTextBrowser>
#include <catch2/catch.hpp>

#include "gui/gallery_window.h"
#include "presenters/branches.h"
#include "presenters/draft_backup.h"
#include "views/common/verdict_button.h"
#include "views/compare/compare_room.h"

namespace orrery::gui {
namespace {

const QString kOneWorker = QStringLiteral(R"(orrery: 1
title: One worker
run_for: 4s
system:
  users: { kind: client, arrivals: constant rate=50/s, calls: { web: { timeout: 100ms } } }
  web: { kind: service, workers: 1, service_time: 10ms }
)");

// Shows a text that no file has, with a fault that was injected afterwards.
struct SlowedDraft : GalleryWindow {
  explicit SlowedDraft(const QString& text = kOneWorker, int factor = 3) {
    window.openDraft({folder.filePath("new.yaml"), {}, text, text, true});
    REQUIRE(settles());
    RunOrder order = window.room()->order();
    order.set << QStringLiteral("faults.slowed={ at: 2s, slow: web, factor: %1, for: 1s }").arg(factor);
    opened.clear();
    window.runAgain(order);
    REQUIRE(test::comes(opened));
    REQUIRE(settles());
    window.room()->bringToFront("verdict");
  }
  QTextBrowser& list() const { return *window.findChild<VerdictView*>()->findChild<QTextBrowser*>(); }
  Explainer& explainer() { return *window.room()->session().findChild<Explainer*>(); }
  // `skipped` characters after the end of the words.
  void clickAfter(const QString& words, int skipped) const {
    QTextCursor cursor = list().document()->find(words);
    INFO(list().toPlainText().toStdString());
    REQUIRE_FALSE(cursor.isNull());
    cursor.setPosition(cursor.position() + skipped);
    list().setTextCursor(cursor);
    QTest::mouseClick(list().viewport(), Qt::LeftButton, {}, list().cursorRect().center());
  }

  QTemporaryDir folder;
};

TEST_CASE("a finding leads to its beginning, and a remedy to the comparison with it") {
  SlowedDraft one;
  RunRoom& room = *one.window.room();
  const RunResult result = room.session().file().result().value_or(RunResult());
  one.clickAfter("from users failed", -3);
  CHECK(room.session().time() == result.findings.at(0).episodes.at(0).begin);

  QSignalSpy ended(&one.explainer(), &Explainer::ended);
  one.press(Qt::Key_E, Qt::ShiftModifier);
  REQUIRE(one.explainer().isRunning());
  one.window.findChild<VerdictView*>()->findChild<Pill*>()->click();
  CHECK_FALSE(one.explainer().isRunning());
  ended.clear();
  one.press(Qt::Key_E, Qt::ShiftModifier);
  room.bringToFront("stage");
  REQUIRE(test::comes(ended));
  room.bringToFront("verdict");
  CHECK_THAT(one.list().toPlainText().toStdString(), Catch::Contains("CAUSE\nThe slowdown of web"));
  CHECK_FALSE(one.list().toPlainText().contains("In the rerun"));
  CHECK(one.list().toPlainText().section("CAUSE", 1, 1).count("HELPS") == 1);

  QSignalSpy compared(&one.window, &MainWindow::compareOpened);
  for (const char* label : {"helps", "cause", "helps"}) {
    compared.clear();
    one.clickAfter(label, 3);
    REQUIRE(test::comes(compared));
    const auto rerun = one.window.compareRoom()->comparison().sides()[1].session->file().result().value_or(result);
    CHECK(std::ranges::count(rerun.findings, Harm::failed_requests, &RunFinding::kind) == 0);
    one.press(Qt::Key_Escape);
    REQUIRE(one.window.room() == &room);
  }
  CHECK(room.branches().count() == 4);
}

TEST_CASE("the badge warns of repeated data, and an Explain that cannot run says why") {
  SlowedDraft one(QString(kOneWorker)
                          .replace("100ms", "100ms, retry: { max_attempts: 2 }")
                          .replace("workers: 1", "workers: 32, effects: true") +
                      "expect: [{ metric: success_rate, at_least: 1% }]\n",
                  15);
  CHECK(one.window.findChild<VerdictButton*>()->text().toStdString() == "✗ 50 data errors occurred");

  Explainer broken(ORRERY_PROGRAM, {"new.yaml", 1, {}, {}, kOneWorker + "colour: red\n"}, one.window.room()->session());
  QSignalSpy ended(&broken, &Explainer::ended);
  broken.start();
  REQUIRE(test::comes(ended));
  CHECK_THAT(broken.state().error.toStdString(), Catch::Contains("unknown key 'colour'"));
}

}  // namespace
}  // namespace orrery::gui
