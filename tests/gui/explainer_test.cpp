// The findings and the panel "What would help", with real reruns.
#include "presenters/explainer.h"

#include <QTextBrowser>
#include <catch2/catch.hpp>

#include "gui/gallery_window.h"
#include "presenters/branches.h"
#include "presenters/draft_backup.h"
#include "views/common/verdict_button.h"
#include "views/compare/compare_room.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"
#include "views/panels/remedy_card.h"
#include "views/panels/remedy_panel.h"
#include "views/window/remedy_desk.h"

namespace orrery::gui {
namespace {

const QString kOneWorker = QStringLiteral(R"(orrery: 1
title: One worker
run_for: 4s
system:
  users: { kind: client, arrivals: constant rate=50/s, calls: { web: { timeout: 100ms } } }
  web: { kind: service, workers: 1, service_time: 10ms }
)");

Pill& remedyButton(const QWidget& parent, const QString& label) {
  const QList<Pill*> all = parent.findChildren<Pill*>();
  const auto found = std::ranges::find(all, label, &Pill::text);
  INFO(label.toStdString());
  REQUIRE(found != all.end());
  return **found;
}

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
  RemedyPanel& panel() const { return *window.findChild<RemedyPanel*>(); }
  QList<RemedyCard*> cards() const { return panel().findChildren<RemedyCard*>(); }
  std::string text() { return window.desk().editor()->draft().text().toStdString(); }
  std::string fingerprint() { return window.room()->session().file().fingerprint(); }
  void waitForPanel() const {
    REQUIRE(QTest::qWaitFor([this] { return !panel().isBusy(); }, test::kPatienceMs));
  }
  void search() {
    press(Qt::Key_E, Qt::ShiftModifier);
    waitForPanel();
  }
  void reruns(const std::function<void()>& act) {
    opened.clear();
    act();
    REQUIRE(test::comes(opened));
    REQUIRE(settles());
  }
  void click(const QString& label) const {
    waitForPanel();
    remedyButton(panel(), label).click();
  }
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

TEST_CASE("a finding leads to its beginning, and a remedy or cause to the comparison with it", "[slow]") {
  SlowedDraft one;
  RunRoom& room = *one.window.room();
  const RunResult result = room.session().file().result().value_or(RunResult());
  one.clickAfter("from users failed", -3);
  CHECK(room.session().time() == result.findings.at(0).episodes.at(0).begin);

  one.window.resize(1366, 768);
  one.press(Qt::Key_E, Qt::ShiftModifier);
  REQUIRE(one.window.remedies().isSearching());
  remedyButton(one.panel(), "Cancel").click();
  CHECK_FALSE(one.window.remedies().isSearching());
  one.search();
  REQUIRE_FALSE(one.cards().isEmpty());
  // With their statements, three cards can need the scroll bar.
  for (const RemedyCard* card : one.cards().mid(0, 2)) CHECK(card->visibleRegion().boundingRect() == card->rect());

  QSignalSpy compared(&one.window, &MainWindow::compareOpened);
  for (const char* label : {"Compare", "Compare with that run ›", "Compare"}) {
    compared.clear();
    one.click(label);
    REQUIRE(test::comes(compared));
    const auto rerun = one.window.compareRoom()->comparison().sides()[1].session->file().result().value_or(result);
    CHECK(std::ranges::count(rerun.findings, Harm::failed_requests, &RunFinding::kind) == 0);
    one.press(Qt::Key_Escape);
    REQUIRE(one.window.room() == &room);
  }
  CHECK(room.branches().count() == 4);
}

TEST_CASE("a remedy is one step of the history, and is applied only to the text that was tested (long)") {
  SlowedDraft one(kOneWorker + "# mine\nvariants:\n  - { id: a, set: { system.web.workers: 1 } }\n  - { id: b }\n");
  const std::string before = one.text(), harmed = one.fingerprint();
  one.search();
  one.reruns([&] { one.click("Apply"); });
  CHECK_THAT(one.text(), Catch::Contains("# mine") && Catch::Contains("slow: web"));
  CHECK_THAT(one.headline(), Catch::Contains("no request failed, instead of"));
  one.reruns([&] { one.window.desk().tools().undo->trigger(); });
  CHECK(one.text() == before);
  one.reruns([&] { one.window.desk().tools().redo->trigger(); });
  one.reruns([&] { one.click("Undo"); });
  CHECK(one.text() == before);
  CHECK(one.fingerprint() == harmed);

  const ListedRemedy remedy = one.cards().at(0)->remedy();
  const std::string edited = before + "seed: 2\n";
  one.reruns([&] {
    one.window.desk().edit(edited);
    one.window.remedies().apply(remedy);
  });
  one.window.remedies().apply(remedy);
  CHECK(one.text() == edited);
  CHECK(one.cards().isEmpty());
}

TEST_CASE("a remedy's card ignores a click that comes as it appears", "[slow]") {
  RemedyCard card({"Bulkhead", "At most 6 calls", "7 → 0 failed", "rejections", {}, "It cures the harm."},
                  RemedyCard::Role::best, false, nullptr);
  const QSignalSpy applied(&card, &RemedyCard::applyWanted);
  remedyButton(card, "Apply").click();
  CHECK(applied.isEmpty());
  REQUIRE(QTest::qWaitFor([&] { return card.isSettled(); }, test::kPatienceMs));
  QTest::keyClick(&remedyButton(card, "Apply"), Qt::Key_Return);
  CHECK(applied.size() == 1);
}

TEST_CASE("the badge warns of repeated data, and an Explain that cannot run says why") {
  SlowedDraft one(QString(kOneWorker)
                          .replace("100ms", "100ms, retry: { max_attempts: 2 }")
                          .replace("workers: 1", "workers: 32, effects: true") +
                      "expect: [{ metric: success_rate, at_least: 1% }]\n",
                  15);
  CHECK(one.window.findChild<VerdictButton*>()->text().toStdString() ==
        "✗ web repeated 50 side effects; 43 requests failed");

  Explainer broken(ORRERY_PROGRAM);
  broken.start({"new.yaml", 1, {}, {}, kOneWorker + "colour: red\n"});
  REQUIRE(QTest::qWaitFor([&] { return !broken.isRunning(); }, test::kPatienceMs));
  CHECK_THAT(broken.state().error.toStdString(), Catch::Contains("unknown key 'colour'"));
}

}  // namespace
}  // namespace orrery::gui
