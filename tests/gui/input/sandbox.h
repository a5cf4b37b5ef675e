// Makes a temporary folder the working directory and the place of all settings and temporary files, for its lifetime.
#pragma once

#include <QDir>
#include <QSettings>
#include <QTemporaryDir>

#include "views/common/look.h"

namespace orrery::test {

class Sandbox {
 public:
  Sandbox() {
    QDir::setCurrent(folder_.path());
    qputenv("TMPDIR", folder_.path().toUtf8());
    // Qt's file dialog stores its history in this format.
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder_.path());
    QSettings().clear();
    gui::Look::instance().setDark(false);
    gui::Look::instance().setRoomScale(1);
  }
  ~Sandbox() {
    qputenv("TMPDIR", temporaryBefore_.toUtf8());
    QDir::setCurrent(currentBefore_);
  }
  Sandbox(const Sandbox&) = delete;
  Sandbox& operator=(const Sandbox&) = delete;

  QDir folder() const { return folder_.path(); }

 private:
  QString currentBefore_ = QDir::currentPath(), temporaryBefore_ = QDir::tempPath();
  QTemporaryDir folder_;
};

}  // namespace orrery::test
