// A user who works on scenarios and designs by mouse and keyboard, and can close and start the window.
#pragma once

#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QTreeWidget>

#include "gui/analysed_window.h"
#include "gui/texts.h"
#include "models/qt_text.h"
#include "models/save_file.h"
#include "screens/small_challenge.h"
#include "views/build/stage_builder.h"
#include "views/challenge/challenge_room.h"
#include "views/window/gallery.h"
#include "views/window/run_list_button.h"
#include "views/window/versions_dialog.h"

namespace orrery::gui {

inline constexpr const char* kShippedDemo = "leader-election/first-election";
inline constexpr const char* kOwnShop = R"(orrery: 1
title: My shop
run_for: 2s
system:
  users: { kind: client, arrivals: poisson rate=2/s, calls: { web: { timeout: 1s } } }
  web: { kind: service, workers: 2, service_time: 10ms }
knobs:
  - { path: system.web.workers, label: Workers, range: 2..400 }
)";

class WorkingUser {
 public:
  WorkingUser() {
    QSettings().clear();
    QDir(versionFolder()).removeRecursively();
    REQUIRE(saveFile(challengeFile, screens::kSmallChallenge).isEmpty());
    REQUIRE(saveFile(ownFile, kOwnShop).isEmpty());
    start();
  }
  ~WorkingUser() { Look::instance().setDark(false); }

  void restart() {
    REQUIRE(window->close());
    window.reset();
    start();
  }

  // Until every run and check has ended, and is shown.
  void wait() {
    const auto isAtRest = [this] {
      if (window->challengeRoom() != nullptr && window->challengeRoom()->isBusy()) return false;
      const auto isStarting = [](const QProgressBar* bar) {
        return bar->isVisible() && bar->accessibleName() == "Starting a run";
      };
      return std::ranges::none_of(window->findChildren<QProgressBar*>(), isStarting);
    };
    settleLayouts();
    REQUIRE(QTest::qWaitFor(isAtRest, test::kPatienceMs));
    settleLayouts();
  }
  void open(const QString& subject) {
    window->open(subject);
    wait();
    REQUIRE(window->failure().isEmpty());
  }

  // By its text, its accessible name or its object name.
  template <class Widget>
  Widget& find(const QString& name) {
    for (Widget* one : window->findChildren<Widget*>())
      if (one->isVisible() &&
          (one->property("text") == name || one->accessibleName() == name || one->objectName() == name))
        return *one;
    throw std::runtime_error("the window shows no " + name.toStdString());
  }
  // These go through the window, as a real mouse and keyboard do. They do not wait.
  void click(QWidget& target) {
    for (QWidget* outer = &target; outer != nullptr; outer = outer->parentWidget())
      if (auto* area = qobject_cast<QScrollArea*>(outer)) area->ensureWidgetVisible(&target);
    QTest::mouseClick(target.window()->windowHandle(), Qt::LeftButton, {},
                      target.mapTo(target.window(), target.rect().center()));
  }
  void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
    QTest::keyClick(window->windowHandle(), key, modifiers);
  }
  void type(QWidget& field, const QString& value) {
    click(field);
    press(Qt::Key_A, Qt::ControlModifier);
    for (const QChar letter : value) QTest::keyClick(window->windowHandle(), letter.toLatin1());
  }
  void push(const QString& button) {
    click(find<QAbstractButton>(button));
    wait();
  }

  // Leaves the value in the form of `web`, without Return.
  void typeWorkers(const QString& value) {
    const bool isChallenge = window->challengeRoom() != nullptr;
    if (isChallenge) {
      window->challengeRoom()->driver().cancel();
      settleLayouts();
      push("Settings");
    } else {
      window->desk().open();
      window->builder().driver().perform([](screens::Editor& editor) { editor.select({"web"}); });
      settleLayouts();
    }
    type(find<QLineEdit>(isChallenge ? "system.web.workers" : "workers"), value);
  }
  void addCrash(int milliseconds) {
    RunOrder order = window->room()->order();
    order.set << QStringLiteral("faults.crash-%1={ at: %1ms, for: 1ms, crash: server-1 }").arg(milliseconds);
    emit window->room()->breakWanted(order, "crash", Instant::start());
    wait();
  }
  void chooseRun(const std::function<QAction*(const QList<QAction*>&)>& choose) {
    QMenu& menu = *window->room()->runList().menu();
    emit menu.aboutToShow();
    QList<QAction*> runs = menu.actions();
    runs.removeIf([](const QAction* one) { return !one->isCheckable(); });
    choose(runs)->trigger();
    wait();
  }
  QString text() {
    return window->challengeRoom() != nullptr ? window->challengeRoom()->session().work().text
                                              : window->desk().editor()->draft().text();
  }

  struct Row {
    QString title, label, text;
  };
  // What "Earlier versions" lists. It restores the row with this text, if one is given.
  std::vector<Row> listVersions(const QString& restored = {}) {
    press(Qt::Key_H, Qt::ControlModifier | Qt::ShiftModifier);
    settleLayouts();
    auto& dialog = find<VersionsDialog>("versions");
    QTreeWidget& list = *dialog.findChild<QTreeWidget*>();
    std::vector<Row> rows;
    for (int row = 0; row < list.topLevelItemCount(); ++row) {
      list.setCurrentItem(list.topLevelItem(row));
      rows.push_back({list.currentItem()->text(0), list.currentItem()->text(1),
                      dialog.findChild<QPlainTextEdit*>()->toPlainText()});
      if (rows.back().text == restored) break;
    }
    click(find<QPushButton>(restored.isEmpty() ? "Close" : "Restore"));
    activate();
    if (!restored.isEmpty()) {
      const auto isRestored = [&] {
        return (window->challengeRoom() != nullptr || window->desk().isActive()) && text() == restored;
      };
      REQUIRE(QTest::qWaitFor(isRestored, test::kPatienceMs));
    }
    wait();
    return rows;
  }
  std::vector<std::string> versionNames() {
    std::vector<std::string> names;
    for (const Row& row : listVersions()) names.push_back((row.title + ": " + row.label).toStdString());
    return names;
  }

  QTemporaryDir folder;
  QString challengeFile = folder.filePath("rush.yaml"), ownFile = folder.filePath("shop.yaml");
  QString saveAs = folder.filePath("copy.yaml");
  QMessageBox::StandardButton answer = QMessageBox::Discard;
  int asked = 0;
  std::unique_ptr<MainWindow> window;

 private:
  void start() {
    window = std::make_unique<MainWindow>(ORRERY_PROGRAM);
    window->desk().guard();
    window->desk().questions().fileName = [this](const QString&) { return saveAs; };
    window->desk().questions().unsaved = [this](const QString&) {
      ++asked;
      return answer;
    };
    window->resize(1366, 768);
    window->show();
    window->showGallery();
    activate();
  }
  void activate() {
    settleLayouts();
    window->activateWindow();
    REQUIRE(QTest::qWaitForWindowActive(window.get(), test::kPatienceMs));
  }
};

}  // namespace orrery::gui
