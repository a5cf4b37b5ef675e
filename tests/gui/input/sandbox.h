// Makes a temporary folder the working directory and the place of all settings and temporary files, for its lifetime.
// A link to the web opens no browser meanwhile.
#pragma once

#include <QDesktopServices>
#include <QDir>
#include <QSettings>
#include <QTemporaryDir>
#include <QTextDocument>

#include "models/version_store.h"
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
    gui::setVersionFolder(folder_.filePath("versions"));
    for (const char* scheme : {"file", "http", "https"})
      QDesktopServices::setUrlHandler(scheme, &links_, "baseUrlChanged");
    gui::Look::instance().setDark(false);
    gui::Look::instance().setRoomScale(1);
  }
  ~Sandbox() {
    for (const char* scheme : {"file", "http", "https"}) QDesktopServices::unsetUrlHandler(scheme);
    qputenv("TMPDIR", temporaryBefore_.toUtf8());
    QDir::setCurrent(currentBefore_);
    gui::setVersionFolder({});
  }
  Sandbox(const Sandbox&) = delete;
  Sandbox& operator=(const Sandbox&) = delete;

  QDir folder() const { return folder_.path(); }

 private:
  QString currentBefore_ = QDir::currentPath(), temporaryBefore_ = QDir::tempPath();
  QTemporaryDir folder_;
  QTextDocument links_;  // any object with a method that takes a QUrl and does nothing
};

}  // namespace orrery::test
