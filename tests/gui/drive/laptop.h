// A real window of a laptop's size.
#pragma once

#include <QAbstractButton>
#include <QApplication>
#include <QMenu>
#include <QSettings>
#include <QTest>

#include <catch2/catch.hpp>

#include "gui/drive/display.h"
#include "support/locations.h"
#include "views/stage/action_card.h"
#include "views/stage/stage.h"
#include "views/window/main_window.h"
#include "views/window/run_room.h"

namespace orrery::gui {

struct Laptop {
  Laptop() {
    QSettings().clear();
    window.resize(1366, 768);
    window.show();
    REQUIRE(QTest::qWaitForWindowExposed(&window, test::kPatienceMs));
    activate(window);
  }
  // There is no window manager to do it.
  static void activate(QWidget& widget) {
    test::focus(widget);
    REQUIRE(test::waitUntil([&] { return widget.isActiveWindow(); }));
  }
  RunSession& session() { return window.room()->session(); }
  void awaitRun(const std::function<void()>& start) {
    const QSignalSpy opened(&window, &MainWindow::roomOpened);
    start();
    REQUIRE(test::waitUntil([&] { return opened.count() > 0 && !session().isRecording(); }));
  }
  void open(const QString& scenario, Duration at) {
    awaitRun([&] { window.runScenario({scenario, 1, {}, {}}); });
    session().seek(Instant::at(at));
    // The story closes, and the cards move into its room.
    if (at > Duration()) REQUIRE(test::waitUntil([&] { return window.room()->stage().width() == window.width(); }));
  }
  void rightClick(std::string_view node) {
    Stage& stage = window.room()->stage();
    const NodeId id = session().file().find_node(node).value_or(kNoNode);
    test::rightClick(stage, stage.placeOf(id).value_or(QRectF()).topLeft().toPoint() + QPoint(24, 14));
  }
  void chooseOnCard(const QString& words) {
    REQUIRE(test::waitUntil([&] { return window.findChild<ActionCard*>() != nullptr; }));
    test::picture(window, "card " + words);
    for (const QAbstractButton* button : window.findChild<ActionCard*>()->findChildren<QAbstractButton*>()) {
      if (button->accessibleName().startsWith(words)) return test::click(*button, button->rect().center());
      if (button->accessibleName() == "More commands") test::click(*button, button->rect().center());
    }
    choose(words);
  }
  // Clicks the entry that begins with these words, in the menu that opened last.
  static void choose(const QString& words) {
    INFO(words.toStdString());
    QMenu* menu = nullptr;
    QAction* entry = nullptr;
    REQUIRE(test::waitUntil([&] {
      menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
      for (QAction* action : menu != nullptr ? menu->actions() : QList<QAction*>())
        if (entry == nullptr && action->text().startsWith(words)) entry = action;
      return entry != nullptr;
    }));
    test::picture(*menu, "menu " + words);
    test::click(*menu, menu->actionGeometry(entry).center());
  }
  bool tells(const std::string& words) {
    return std::ranges::any_of(session().file().all_notes(1000),
                               [&](const run_file::Note& note) { return note.text.find(words) != std::string::npos; });
  }

  MainWindow window{ORRERY_PROGRAM};
};

}  // namespace orrery::gui
