#include <QAction>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QTextBrowser>

#include "gui/gallery_window.h"
#include "gui/patience.h"
#include "gui/run_files.h"
#include "models/glossary.h"
#include "views/panels/chapters.h"
#include "views/panels/charts.h"
#include "views/stage/stage.h"
#include "views/window/run_room.h"

namespace orrery::gui {
namespace {

using namespace literals;

TEST_CASE("every action has a key, a tip that names it, and no key does two things") {
  GalleryWindow one;
  const test::MadeRun run("leader-election/first-election");
  one.window.openRunFile(QString::fromStdString(run.path()));
  REQUIRE(one.window.room() != nullptr);
  QStringList keys;
  for (const QWidget* owner :
       {static_cast<const QWidget*>(&one.window), static_cast<const QWidget*>(one.window.room())})
    for (const QAction* action : owner->actions()) {
      INFO(action->text().toStdString());
      REQUIRE_FALSE(action->shortcuts().isEmpty());
      CHECK(action->toolTip().contains(action->shortcuts().first().toString(QKeySequence::NativeText)));
      CHECK_FALSE(action->text().isEmpty());
      for (const QKeySequence& key : action->shortcuts()) keys << key.toString();
    }
  CHECK(keys.removeDuplicates() == 0);
}

TEST_CASE("keys play, step, go from moment to moment, and darken the room") {
  GalleryWindow one;
  const test::MadeRun run("leader-election/first-election");
  one.window.openRunFile(QString::fromStdString(run.path()));
  RunRoom& room = *one.window.room();
  const auto press = [&](int key) { QTest::keyClick(&room.stage(), static_cast<Qt::Key>(key)); };
  press(Qt::Key_N);
  press(Qt::Key_N);
  const RecordId second = room.session().event();
  CHECK(second > RecordId{});
  press(Qt::Key_Period);
  CHECK(static_cast<std::uint64_t>(room.session().event()) == static_cast<std::uint64_t>(second) + 1);
  press(Qt::Key_Comma);
  CHECK(room.session().event() == second);
  press(Qt::Key_End);
  CHECK(room.session().event() == room.session().last());
  press(Qt::Key_Home);
  CHECK(room.session().event() == RecordId{});
  const int speed = room.playback().speedStep();
  press(Qt::Key_BracketLeft);
  CHECK(room.playback().speedStep() == speed - 1);
  press(Qt::Key_Space);
  CHECK(room.playback().isPlaying());
  press(Qt::Key_Space);
  CHECK_FALSE(room.playback().isPlaying());
}

QDialog* shownDialog(const QWidget& window) {
  for (QDialog* dialog : window.findChildren<QDialog*>())
    if (dialog->isVisible()) return dialog;
  return nullptr;
}

TEST_CASE("F1 finds keys and signs, and explains the words of the panels (long)") {
  GalleryWindow one;
  const test::MadeRun run("leader-election/first-election");
  one.window.openRunFile(QString::fromStdString(run.path()));
  one.press(Qt::Key_F1);
  auto* help = shownDialog(one.window);
  REQUIRE(help != nullptr);
  CHECK_FALSE(help->isModal());
  const auto shows = [&](const char* text) { return help->findChild<QTextBrowser*>()->toPlainText().contains(text); };
  CHECK(shows("Moving dot"));
  CHECK_FALSE(shows("Close the window"));
  help->findChild<QLineEdit*>()->setText("CRASH");
  CHECK((shows("Crash, pause") && shows("grey card")));
  CHECK_FALSE((shows("Close the window") || shows("Moving dot")));
  for (const auto& word : {std::pair("term", "at most one leader"), std::pair("success rate", "success_rate")}) {
    help->findChild<QLineEdit*>()->setText(word.first);
    CHECK(QTest::qWaitFor([&] { return shows(word.second); }, test::kPatienceMs));
  }
}

TEST_CASE("the technical words of a text are found whole, once, and by their longest name") {
  const auto namesIn = [](const char* text) {
    QStringList names;
    for (const QString& meaning : meaningsIn(text)) names << meaning.section(u' ', 0, 0);
    return names.join(u' ').toStdString();
  };
  CHECK(namesIn("Half open in term 2, after two terms") == "half-open: term:");
  CHECK(namesIn("p99 lag time, success_rate") == "pN lag_time: success_rate:");
  CHECK(namesIn("waited of shop") == "waited:");
  CHECK(namesIn("it waited, determined to reopen").empty());
}

TEST_CASE("F1 explains the words under the pointer: of a sentence, of a row and of a picture (long)") {
  GalleryWindow one;
  const test::MadeRun run("leader-election/leader-crash");
  one.window.openRunFile(QString::fromStdString(run.path()));
  RunRoom& room = *one.window.room();
  room.session().seek(Instant::at(2158_ms));
  REQUIRE(room.bringToFront("log"));
  REQUIRE(room.bringToFront("charts"));
  REQUIRE(one.settles());
  auto& charts = *room.findChild<ChartsView*>();
  REQUIRE(QTest::qWaitFor([&] { return charts.isReady(); }, test::kPatienceMs));
  test::letPass(1);
  const auto explained = [&](const QWidget& widget, QPoint at) {
    one.window.activateWindow();
    REQUIRE(QTest::qWaitForWindowActive(&one.window, test::kPatienceMs));
    QCursor::setPos(widget.mapToGlobal(at));
    one.press(Qt::Key_F1);
    const std::unique_ptr<QDialog> help(shownDialog(one.window));
    REQUIRE(help != nullptr);
    return help->findChild<QTextBrowser*>()->toPlainText().section("Colours and symbols", 0, 0).toStdString();
  };
  CHECK(explained(one.window, {-5, -5}).empty());
  CHECK_THAT(explained(*room.findChild<SceneHeader*>(), {9, 9}), Catch::Contains("leader"));
  const auto& chapters = *room.findChild<ChaptersView*>();
  CHECK_THAT(explained(*chapters.viewport(), chapters.visualRect(chapters.currentIndex()).center()),
             Catch::Contains("term: A numbered period"));
  CHECK_THAT(explained(*charts.viewport(), {9, charts.rulerHeight() + 9}), Catch::Contains("leaderless_time: "));
}

}  // namespace
}  // namespace orrery::gui
