// The window as it opens for the first time.
#pragma once

#include <QSettings>
#include <QSignalSpy>
#include <QTest>

#include "views/common/look.h"
#include "views/window/main_window.h"

namespace orrery::gui {

struct GalleryWindow {
  GalleryWindow() {
    QSettings().clear();
    window.resize(1200, 800);
    window.show();
    QTest::qWait(1);
  }
  ~GalleryWindow() { Look::instance().setDark(false); }

  void press(int key, Qt::KeyboardModifiers modifiers = {}) {
    QTest::keyClick(window.focusWidget() != nullptr ? window.focusWidget() : &window, static_cast<Qt::Key>(key),
                    modifiers);
  }

  MainWindow window{ORRERY_PROGRAM};
  QSignalSpy opened{&window, &MainWindow::roomOpened};
  QSignalSpy failed{&window, &MainWindow::failed};
};

}  // namespace orrery::gui
