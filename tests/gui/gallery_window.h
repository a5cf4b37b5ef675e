// The window as it opens for the first time.
#pragma once

#include <QDir>
#include <QSettings>
#include <QSignalSpy>
#include <QTest>

#include "gui/patience.h"
#include "models/version_store.h"
#include "support/locations.h"
#include "views/common/look.h"
#include "views/common/scene_header.h"
#include "views/window/main_window.h"
#include "views/window/run_room.h"

namespace orrery::gui {

struct GalleryWindow {
  GalleryWindow() {
    QSettings().clear();
    QDir(versionFolder()).removeRecursively();
    window.resize(1200, 800);
    window.show();
    QTest::qWait(1);
  }
  ~GalleryWindow() { Look::instance().setDark(false); }

  void press(int key, Qt::KeyboardModifiers modifiers = {}) {
    QTest::keyClick(window.focusWidget() != nullptr ? window.focusWidget() : &window, static_cast<Qt::Key>(key),
                    modifiers);
  }

  // False if the run, its claim and its variants are not done in time.
  bool settles() {
    const auto isDone = [this] {
      return window.room() != nullptr && window.room()->claims().hasStarted() && !window.room()->claims().isBusy();
    };
    return QTest::qWaitFor(isDone, test::kPatienceMs);
  }
  std::string headline() { return window.room()->findChild<SceneHeader*>()->textEquivalent().toStdString(); }

  MainWindow window{ORRERY_PROGRAM};
  QSignalSpy opened{&window, &MainWindow::roomOpened};
  QSignalSpy failed{&window, &MainWindow::failed};
};

}  // namespace orrery::gui
