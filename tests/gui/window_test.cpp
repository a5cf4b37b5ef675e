#include "views/window/main_window.h"

#include <QAction>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>
#include <QScrollArea>
#include <QScrollBar>
#include <QSettings>
#include <QSignalSpy>
#include <QTest>
#include <QTextBrowser>

#include "gui/gallery_window.h"
#include "gui/patience.h"
#include "gui/run_files.h"
#include "presenters/shared_axis.h"
#include "views/common/look.h"
#include "views/common/timeline.h"
#include "views/common/verdict_button.h"
#include "views/compare/compare_room.h"
#include "views/panels/chapters.h"
#include "views/panels/story_panel.h"
#include "views/stage/stage.h"
#include "views/window/gallery.h"
#include "views/window/passage_dialog.h"
#include "views/window/run_room.h"

namespace orrery::gui {
namespace {

using namespace literals;

QString failureOf(const QWidget& widget) {
  for (const QLabel* label : widget.findChildren<QLabel*>())
    if (label->accessibleName() == "Error details" && !label->isHidden()) return label->text();
  return {};
}

TEST_CASE("at its end a run says what came of it") {
  GalleryWindow one;
  const test::MadeRun run("leader-election/first-election");
  one.window.openRunFile(QString::fromStdString(run.path()));
  RunRoom& room = *one.window.room();
  REQUIRE(one.settles());
  room.session().seek(Instant::at(900_ms));
  CHECK_THAT(one.headline(), Catch::Contains("server-") && !Catch::Contains("The cluster had"));
  room.session().seek(room.session().reached());
  CHECK_THAT(one.headline(), Catch::Contains("The cluster had no leader for 169 ms."));
}

TEST_CASE("a scenario that fails to run leaves the window as it was, with the reason above it") {
  GalleryWindow one;
  const test::MadeRun run("leader-election/first-election");
  one.window.openRunFile(QString::fromStdString(run.path()));
  RunRoom* room = one.window.room();
  one.window.runScenario({"leader-election/first-election", 1, {}, {"system.server.count=many"}});
  REQUIRE(test::comes(one.failed));
  CHECK(one.window.room() == room);
  CHECK(failureOf(*room).contains("many"));
}

TEST_CASE("a long message is a few lines, and makes the window no larger") {
  GalleryWindow one;
  const test::MadeRun run("leader-election/first-election");
  one.window.openRunFile(QString::fromStdString(run.path()));
  REQUIRE(one.settles());
  REQUIRE(QTest::qWaitFor([&] { return one.window.minimumSizeHint().width() > 0; }, 60'000));
  const QSize before = one.window.minimumSizeHint();
  QString why;
  for (int line = 0; line < 60; ++line) why += QString(900, 'x') + "\n";
  one.window.room()->showFailure(why);
  QTest::qWait(1);
  CHECK(one.window.size() == QSize(1200, 800));
  CHECK(one.window.minimumSizeHint().width() == before.width());
  CHECK(failureOf(*one.window.room()).contains("Show all"));
}

TEST_CASE("the window fits a small screen, whatever is open") {
  GalleryWindow one;
  one.window.showGallery();
  for (const char* scenario : {"leader-election/first-election", "circuit-breaker/first-trip"}) {
    const test::MadeRun run(scenario);
    one.window.openRunFile(QString::fromStdString(run.path()));
    QTest::qWait(1);
    CHECK(one.window.minimumSizeHint().width() <= 900);
    CHECK(one.window.minimumSizeHint().height() <= 600);
  }
}

TEST_CASE("a run that is watched for the first time gives nothing away until it is seen, or asked for") {
  GalleryWindow one;
  one.window.runScenario({"leader-election/first-election", 1, {}, {}});
  REQUIRE(test::comes(one.opened));
  RunSession& session = one.window.room()->session();
  REQUIRE(QTest::qWaitFor([&] { return !session.isRecording(); }, test::kPatienceMs));
  one.press(Qt::Key_V);
  const auto expected = [&] { return one.window.findChild<VerdictView*>()->findChild<QTextBrowser*>()->toPlainText(); };
  CHECK(session.isCovered());
  CHECK_FALSE(expected().contains("As expected"));
  session.seek(Instant::at(500_ms));
  CHECK(session.seenUntil() == Instant::at(500_ms));
  session.seek(Instant::at(100_ms));
  CHECK(session.seenUntil() == Instant::at(500_ms));
  QTest::keyClick(&one.window.room()->stage(), Qt::Key_U);
  CHECK_FALSE(session.isCovered());
  CHECK(expected().contains("As expected"));
  // What comes of a run that was seen lies open.
  one.opened.clear();
  one.window.runAgain({"leader-election/first-election", 2, {}, {}});
  REQUIRE(test::comes(one.opened));
  CHECK_FALSE(one.window.room()->session().isCovered());
}

TEST_CASE("who has watched a run to its end is offered the next one of the pattern") {
  GalleryWindow one;
  const test::MadeRun run("leader-election/first-election");
  one.window.openRunFile(QString::fromStdString(run.path()));
  RunRoom* room = one.window.room();
  room->playback().toEnd();
  QTest::qWait(1);
  QTest::keyClick(&room->stage(), Qt::Key_N, Qt::ShiftModifier);
  one.opened.clear();
  REQUIRE(test::comes(one.opened));
  CHECK(one.window.room()->session().file().head().scenario.starts_with("leader-election/"));
  CHECK(one.window.room()->session().file().head().scenario != "leader-election/first-election");
}

TEST_CASE("the panel and the stretch of time that one looks at stay when it is run again") {
  GalleryWindow one;
  const test::MadeRun run("leader-election/first-election");
  one.window.openRunFile(QString::fromStdString(run.path()));
  REQUIRE(one.window.room()->bringToFront("charts"));
  one.window.room()->session().seek(Instant::at(110_ms));
  const view::TimeSpan span{Instant::at(100_ms), 200_ms};
  SharedAxis::of(one.window.room()->session()).show(span);
  one.opened.clear();
  one.window.runAgain({"leader-election/first-election", 2, {}, {}});
  REQUIRE(test::comes(one.opened));
  CHECK(one.window.room()->sight().panel == "charts");
  CHECK(one.window.room()->sight().zoomed == span);
}

TEST_CASE("a file that is damaged is told, and the gallery stays") {
  GalleryWindow one;
  one.window.showGallery();
  const QTemporaryDir folder;
  const QString path = folder.filePath("broken.orrery");
  QFile file(path);
  REQUIRE(file.open(QIODevice::WriteOnly));
  file.write("SQLite format 3");
  file.close();
  one.window.openRunFile(path);
  CHECK(one.window.room() == nullptr);
  CHECK(one.window.gallery() != nullptr);
  CHECK(failureOf(one.window).contains("broken.orrery"));
}

TEST_CASE("a moment after the run's end that was asked for is told above the run, which stands at its end") {
  const test::MadeRun run("leader-election/first-election");
  for (const bool isKept : {true, false}) {
    GalleryWindow one;
    WindowCommand command;
    command.subject = isKept ? QString::fromStdString(run.path()) : "leader-election/first-election";
    command.isRunFile = isKept;
    command.seek = Instant::at(90_s);
    one.window.carryOut(command);
    REQUIRE(test::comes(one.opened));
    RunSession& session = one.window.room()->session();
    REQUIRE(QTest::qWaitFor([&] { return !session.isRecording(); }, test::kPatienceMs));
    QTest::qWait(1);
    CHECK(failureOf(*one.window.room()).contains("the run ends at"));
    CHECK(session.time() == session.reached());
  }
  GalleryWindow one;
  WindowCommand command;
  command.subject = QString::fromStdString(run.path());
  command.isRunFile = true;
  command.seek = Instant::at(100_ms);
  one.window.carryOut(command);
  CHECK(failureOf(*one.window.room()).isEmpty());
}

TEST_CASE("a scenario chosen from the gallery is run and watched, and run again at the same moment") {
  GalleryWindow one;
  one.window.showGallery();
  emit one.window.gallery()->opened("leader-election/first-failover");
  REQUIRE(test::comes(one.opened));
  RunRoom* first = one.window.room();
  REQUIRE(first != nullptr);
  CHECK(first->playback().isPlaying());
  first->playback().pause();
  while (first->session().isRecording()) QTest::qWait(20);
  first->session().seek(Instant::at(300_ms));
  one.opened.clear();
  RunOrder order = first->child()->order();
  order.seed = 2;
  emit first->runWanted(order);
  REQUIRE(test::comes(one.opened));
  RunRoom* second = one.window.room();
  CHECK(second->session().file().head().seed == 2);
  while (second->session().isRecording() || second->session().time() == Instant::start()) QTest::qWait(20);
  CHECK(second->session().time() == Instant::at(300_ms));
}

TEST_CASE("presenting makes everything larger and leaves stage, timeline and one sentence") {
  GalleryWindow one;
  const test::MadeRun run("leader-election/first-election");
  one.window.openRunFile(QString::fromStdString(run.path()));
  one.window.setPresenting(true);
  CHECK(Look::instance().scale() == Approx(1.1));
  one.window.resize(1920, 1080);
  CHECK(Look::instance().scale() == Approx(1.6));
  CHECK(one.window.room()->stage().isVisible());
  // A presenter's remote sends page keys, and a full stop to darken the room.
  for (int press = 0; press < 2; ++press) QTest::keyClick(&one.window.room()->stage(), Qt::Key_PageDown);
  const RecordId here = one.window.room()->session().event();
  CHECK(here > RecordId{});
  QTest::keyClick(&one.window.room()->stage(), Qt::Key_Period);
  CHECK(one.window.room()->session().event() == here);
  one.window.setPresenting(false);
  CHECK(Look::instance().scale() == Approx(1.3));
}

TEST_CASE("the log begins as the story in chapters, as far as it was seen, and a click goes to one") {
  GalleryWindow one;
  const test::MadeRun run("leader-election/leader-crash");
  one.window.openRunFile(QString::fromStdString(run.path()));
  RunSession& session = one.window.room()->session();
  REQUIRE(one.window.room()->bringToFront("log"));
  test::letPass(1);
  auto& chapters = *one.window.findChild<ChaptersView*>();
  CHECK(chapters.isVisible());
  CHECK(chapters.count() == session.file().note_count());
  session.setCovered(true);
  CHECK(chapters.count() == 0);
  session.seek(Instant::at(2100_ms));
  CHECK(chapters.currentRow() == chapters.count() - 1);
  const auto crashes = chapters.findItems("server-2 crashes", Qt::MatchContains);
  REQUIRE(crashes.size() == 1);
  chapters.scrollToItem(crashes.front());
  QTest::mouseClick(chapters.viewport(), Qt::LeftButton, {}, chapters.visualItemRect(crashes.front()).center());
  CHECK(session.time() == Instant::at(2_s));
}

TEST_CASE("a passage to be filmed is marked on the time line, and is never empty") {
  GalleryWindow one;
  const test::MadeRun run("leader-election/leader-crash");
  one.window.openRunFile(QString::fromStdString(run.path()));
  RunRoom& room = *one.window.room();
  test::letPass(1);
  auto& line = *room.findChild<Timeline*>();
  room.playback().toEnd();
  CHECK(proposedPassage(room.session(), room.playback(), line.passage()) == view::TimeSpan{Instant::at(9500_ms), 500_ms});
  const QPoint from(line.width() / 2, line.height() - 2), to(line.width() / 4, from.y());
  QTest::mousePress(&line, Qt::LeftButton, Qt::ShiftModifier, from);
  QTest::mouseMove(&line, to);
  QTest::mouseRelease(&line, Qt::LeftButton, Qt::ShiftModifier, to);
  const view::TimeSpan marked = proposedPassage(room.session(), room.playback(), line.passage());
  CHECK(marked.from.since_start().seconds() == Approx(2.5).margin(0.2));
  CHECK(marked.length.seconds() == Approx(2.5).margin(0.2));
  QTest::mouseClick(&line, Qt::LeftButton, {}, from);
  CHECK_FALSE(line.passage());
}

TEST_CASE(
    "a panel that has the focus in a presentation has a good part of the screen, and leaves Escape to the window") {
  GalleryWindow one;
  const test::MadeRun run("circuit-breaker/first-trip");
  one.window.openRunFile(QString::fromStdString(run.path()));
  one.press(Qt::Key_F5);
  REQUIRE(one.window.room()->bringToFront("breaker"));
  test::letPass(1);
  CHECK(one.window.focusWidget()->height() > one.window.height() / 5);
  CHECK(one.window.isPresenting());
  one.press(Qt::Key_Escape);
  CHECK_FALSE(one.window.isPresenting());
}

TEST_CASE(
    "the knobs stay scrolled in the next run, the same seed is no new run, and another scenario has its own panel",
          "[slow]") {
  GalleryWindow one;
  one.window.setFixedSize(4200, 900);
  one.window.runScenario({"circuit-breaker/first-trip", 1, {}, {}});
  REQUIRE(test::comes(one.opened));
  Look::instance().setTextScale(3);
  one.press(Qt::Key_D, Qt::ShiftModifier);
  one.press(Qt::Key_K, Qt::ShiftModifier);
  const auto knobs = [&] { return one.window.room()->findChild<SettingsPanel*>(); };
  const auto bar = [&] { return knobs()->verticalScrollBar(); };
  REQUIRE(one.settles());
  test::letPass(20);
  REQUIRE(bar()->maximum() > 10);
  bar()->setValue(10);
  const auto lines = knobs()->findChildren<QLineEdit*>();
  QLineEdit* seed = *std::ranges::find(lines, QString("Seed"), &QWidget::accessibleName);
  const QSignalSpy wanted(knobs(), &SettingsPanel::runWanted);
  QTest::keyClick(seed, Qt::Key_Return);
  CHECK(wanted.isEmpty());
  seed->setText("2");
  one.opened.clear();
  QTest::keyClick(seed, Qt::Key_Return);
  REQUIRE(test::comes(one.opened));
  CHECK(QTest::qWaitFor([&] { return bar()->value() == 10; }, test::kPatienceMs));

  one.opened.clear();
  one.window.runScenario({"leader-election/first-election", 1, {}, {}});
  REQUIRE(test::comes(one.opened));
  REQUIRE(one.settles());
  CHECK(one.window.room()->sight().panel == "spacetime");
  Look::instance().setTextScale(1);
  QSettings().clear();
}

TEST_CASE("a menu that has nothing in it cannot be opened") {
  GalleryWindow one;
  const auto check = [&] {
    for (const QAction* menu : one.window.menuBar()->actions())
      CHECK(menu->isEnabled() != QMenu::menuInAction(menu)->isEmpty());
  };
  one.window.showGallery();
  check();
  const test::MadeRun run("leader-election/first-election");
  one.window.openRunFile(QString::fromStdString(run.path()));
  check();
}

TEST_CASE("a variant ends with its own figures and leads to the next, and the last ends with what came of all (long)") {
  GalleryWindow one;
  const auto watchToEnd = [&] {
    RunSession& session = one.window.room()->session();
    CHECK(session.isCovered());
    REQUIRE(one.settles());
    one.window.room()->playback().toEnd();
    return one.headline();
  };
  one.window.runScenario({"sharding/add-a-shard", 1, {}, {}});
  REQUIRE(test::comes(one.opened));
  CHECK_THAT(watchToEnd(), Catch::Contains("Moved fraction of directory: 91%; mean latency"));
  one.opened.clear();
  one.press(Qt::Key_N, Qt::ShiftModifier);
  REQUIRE(test::comes(one.opened));
  CHECK_THAT(watchToEnd(), Catch::Contains("modulo variant reassigned 91% of the data, and the ring variant 8.6%"));
}

TEST_CASE("no sentence of a story moves the stage on a laptop's screen") {
  GalleryWindow one;
  one.window.resize(1366, 768);
  const test::MadeRun run("circuit-breaker/first-trip");
  one.window.openRunFile(QString::fromStdString(run.path()));
  RunRoom& room = *one.window.room();
  test::letPass(1);
  const int top = room.stage().y();
  for (const run_file::Note& note : room.session().file().all_notes(100)) {
    room.session().seekEvent(note.event);
    test::letPass(1);
    INFO(note.text);
    CHECK(room.stage().y() == top);
  }
}

}  // namespace
}  // namespace orrery::gui
