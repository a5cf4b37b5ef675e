#include "views/window/hand_out.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QProcess>

#include "run_file/run_file.h"

namespace orrery::gui {

void handOut(QWidget& window, const QString& program, const run_file::RunFile& run, const Tell& tell) {
  const QString name = QFileInfo(QString::fromStdString(run.head().scenario)).completeBaseName();
  QString path = QFileDialog::getSaveFileName(&window, QObject::tr("Export the run as HTML"),
                                              name + QStringLiteral(".html"), QObject::tr("HTML pages (*.html)"));
  if (path.isEmpty()) return;
  if (QFileInfo(path).suffix().isEmpty()) path += QStringLiteral(".html");
  writePage(window, program, QString::fromStdString(run.path()), path, tell);
}

void writePage(QWidget& owner, const QString& program, const QString& runFile, const QString& page, const Tell& tell) {
  auto* process = new QProcess(&owner);
  QObject::connect(process, &QProcess::finished, &owner, [=](int exitCode, QProcess::ExitStatus status) {
    process->deleteLater();
    if (status == QProcess::NormalExit && exitCode == 0)
      return tell(QObject::tr("Exported %1. The page plays offline in a browser.").arg(page), true);
    const QString said = QString::fromUtf8(process->readAllStandardError()).trimmed();
    tell(said.isEmpty() ? QObject::tr("%1 could not be written").arg(page) : said, false);
  });
  QObject::connect(process, &QProcess::errorOccurred, &owner, [=](QProcess::ProcessError error) {
    if (error != QProcess::FailedToStart) return;
    process->deleteLater();
    tell(QObject::tr("%1 cannot be started").arg(program), false);
  });
  process->start(program, {QStringLiteral("export"), runFile, QStringLiteral("--to"), QStringLiteral("html"),
                           QStringLiteral("-o"), page});
}

}  // namespace orrery::gui
