// The window's tests need a QApplication, with the look that the window has.
#include <QApplication>
#include <QSettings>
#include <QTemporaryDir>

#include "support/run_tests.h"
#include "views/common/look.h"
#include "views/common/text_equivalent.h"

int main(int argc, char** argv) {
  qputenv("QT_QPA_PLATFORM", ORRERY_QT_PLATFORM);
  qputenv("QT_SCALE_FACTOR", "1");
  const QTemporaryDir folder;
  qputenv("XDG_RUNTIME_DIR", folder.path().toUtf8());
  qputenv("XDG_DATA_HOME", folder.filePath("data").toUtf8());
  qputenv("XDG_CACHE_HOME", folder.filePath("cache").toUtf8());
  int nothing = 1;
  QApplication application(nothing, argv);
  QApplication::setOrganizationName("Orrery");
  QApplication::setApplicationName("orrery-tests");
  QSettings::setDefaultFormat(QSettings::IniFormat);
  QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, folder.path());
  orrery::gui::Look::instance().applyTo(application);
  orrery::gui::installTextEquivalents();
  return orrery::test::run_tests(argc, argv);
}
