#include "views/window/hand_out.h"

#include <QFileInfo>

#include "presenters/branches.h"
#include "presenters/program_choices.h"
#include "run/run_file/closing.h"
#include "views/common/save_dialog.h"

namespace orrery::gui {

void handOut(QWidget& window, const QString& program, const run_file::RunFile& run, const Branches* branches,
             const Tell& tell) {
  const QString shown = QString::fromStdString(run.path());
  QStringList others;
  for (int branch = 0; branches != nullptr && branch < branches->count(); ++branch)
    if (branches->progress(branch) == Branches::Progress::ended && branches->path(branch) != shown)
      others << branches->path(branch);
  const QString withVariants = QObject::tr("HTML page with all variants (*.html)"),
                withBranches = QObject::tr("HTML page with all finished runs (*.html)");
  QStringList filters{QObject::tr("HTML page of this run (*.html)")};
  if (const auto scenario = run_file::scenario_of(run); scenario && scenario->variants.size() > 1)
    filters << withVariants;
  if (!others.isEmpty()) filters << withBranches;
  const QString name = QFileInfo(QString::fromStdString(run.head().scenario)).completeBaseName();
  const RunOrder order = orderOf(run.head());
  QString chosen;
  const QString path = askSavePath(window, QObject::tr("Export the run as HTML"), name + QStringLiteral(".html"),
                                   filters.join(QStringLiteral(";;")), &chosen);
  if (path.isEmpty()) return;
  QStringList more;
  if (chosen == withVariants)
    more << QStringLiteral("--all-variants") << ProgramChoices::instance().argumentsFor(order);
  if (chosen == withBranches) more = others;
  writePage(window, program, shown, path, tell, more);
}

void writePage(QWidget& owner, const QString& program, const QString& runFile, const QString& page, const Tell& tell,
               const QStringList& more) {
  auto* command = new ChildCommand(program);
  command->setParent(&owner);
  QObject::connect(command, &ChildCommand::finished, &owner, [=](const ChildCommand::Result& result) {
    command->deleteLater();
    if (result.exitCode != 0) return tell(result.why(QObject::tr("The export of %1").arg(page)), false);
    tell(QObject::tr("Exported %1. The page plays offline in a browser.").arg(page), true);
  });
  command->start(QStringList{"export", runFile} + more + QStringList{"--to", "html", "-o", page});
}

}  // namespace orrery::gui
