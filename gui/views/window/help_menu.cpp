#include "views/window/help_menu.h"

#include <QDesktopServices>
#include <QMessageBox>
#include <QUrl>

#include "apps/cli/common/manual_files.h"
#include "base/input/installation.h"
#include "models/qt_text.h"

namespace orrery::gui {

namespace {

void showHelpMessage(QWidget& window, const QString& title, const QString& text) {
  auto* box = new QMessageBox(QMessageBox::NoIcon, title, text, QMessageBox::Close, &window);
  box->setTextFormat(Qt::PlainText);
  box->setTextInteractionFlags(Qt::TextSelectableByMouse);
  box->setAttribute(Qt::WA_DeleteOnClose);
  box->open();
}

}  // namespace

void showManual(QWidget& window) {
  const QString contents = qt(cli::manual_contents().string());
  if (!QDesktopServices::openUrl(QUrl::fromLocalFile(contents)))
    showHelpMessage(window, QObject::tr("Manual"),
                    QObject::tr("No browser could be started. The manual begins at\n%1").arg(contents));
}

void showAbout(QWidget& window) {
  showHelpMessage(window, QObject::tr("About Orrery"),
                  QObject::tr("Orrery %1\n\nA deterministic simulator of distributed systems. "
                              "It uses SimGrid and Qt %2.")
                      .arg(qt(program_version()), qt(qVersion())));
}

}  // namespace orrery::gui
