#include "views/window/key_help.h"

#include <QAction>
#include <QDialog>
#include <QLineEdit>
#include <QListWidget>
#include <QTest>
#include <QTextBrowser>
#include <QWidget>
#include <catch2/catch.hpp>

#include "gui/patience.h"
#include "support/locations.h"
#include "views/common/local_commands.h"
#include "views/window/gallery.h"

namespace orrery::gui {
namespace {

TEST_CASE("help begins with the colours, and shows the keys of one topic at a time") {
  QWidget window;
  const auto help = makeKeyHelp(window, {}, {{"Play", {{"Space", "Pause <b>"}}}, {"View", {{"D", "Dark theme"}}}});
  const auto shows = [&](const char* text) { return help->findChild<QTextBrowser*>()->toPlainText().contains(text); };
  for (const char* colour : {"Red", "Pink", "Olive", "Orange", "Green", "Blue", "Grey"}) CHECK(shows(colour));
  CHECK_FALSE(shows("Space"));
  help->findChild<QListWidget*>()->setCurrentRow(1);
  CHECK(shows("Pause <b>"));
  CHECK_FALSE(shows("Dark theme"));
}

TEST_CASE("a term in the help links to related terms and to scenarios") {
  QWidget window;
  QString opened;
  const auto help = makeKeyHelp(window, ORRERY_PROGRAM, {}, [&](const QString& scenario) { opened = scenario; });
  auto* page = help->findChild<QTextBrowser*>();
  const auto follow = [&](const QString& link) {
    help->findChild<QLineEdit*>()->setText("split brain");
    REQUIRE(QTest::qWaitFor([&] { return page->toHtml().contains(link); }, test::kPatienceMs));
    emit page->anchorClicked(QUrl(link));
  };
  follow("term:stale leader");
  CHECK(help->findChild<QLineEdit*>()->text() == "stale leader");
  follow("run:leader-election/fencing-token");
  CHECK(QTest::qWaitFor([&] { return opened == "leader-election/fencing-token"; }, test::kPatienceMs));
}

TEST_CASE("the keys of a view in the room are told under its name") {
  QWidget room;
  auto* view = new QWidget(&room);
  view->setAccessibleName("Charts");
  addLocalCommand(*view, "Stop computing", QKeySequence(Qt::Key_C), [] {});
  new QWidget(&room);
  const QList<KeySection> all = keysWithin(room);
  REQUIRE(all.size() == 1);
  CHECK(all[0].title == "Charts");
  REQUIRE(all[0].keys.size() == 1);
  CHECK(all[0].keys[0].keys == "C");
  CHECK(all[0].keys[0].told == "Stop computing");
}

TEST_CASE("a key that views side by side have for the same is told once, for the view that holds them") {
  QWidget room;
  auto* log = new QWidget(&room);
  log->setAccessibleName("Event log");
  for (const char* name : {"Events", "Search"}) {
    auto* view = new QWidget(log);
    view->setAccessibleName(name);
    addLocalCommand(*view, "Search the log", QKeySequence(Qt::CTRL | Qt::Key_F), [] {});
    if (name == QString("Events")) addLocalCommand(*view, "Go to it", QKeySequence(Qt::Key_Return), [] {});
  }
  const QList<KeySection> all = keysWithin(room);
  REQUIRE(all.size() == 2);
  CHECK(all[0].title == "Event log");
  CHECK(all[0].keys == QList<KeyHelp>{{"Ctrl+F", "Search the log"}});
  CHECK(all[1].title == "Events");
  CHECK(all[1].keys == QList<KeyHelp>{{"Return", "Go to it"}});
}

TEST_CASE("where letters are typed no single letter is told as a key") {
  QWidget window;
  auto* edit = new QAction("Edit", &window);
  edit->setShortcuts({QKeySequence(Qt::Key_E), QKeySequence(Qt::CTRL | Qt::Key_E)});
  auto* dark = new QAction("Dark theme", &window);
  dark->setShortcut(QKeySequence(Qt::Key_D));
  window.addActions({edit, dark});
  CHECK(keysOf(window).size() == 2);
  const QList<KeyHelp> typed = keysOf(window, SingleLetters::typed);
  REQUIRE(typed.size() == 1);
  CHECK(typed[0].keys == "Ctrl+E");
}

TEST_CASE("the gallery tells its keys") {
  QStringList all;
  for (const KeyHelp& one : Gallery::keys()) all << one.keys;
  for (const char* key : {"Return", "Esc", "Ctrl+E"}) CHECK(all.contains(key));
}

}  // namespace
}  // namespace orrery::gui
