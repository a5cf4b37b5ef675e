#include "presenters/reproduction_check.h"

#include <QJsonDocument>
#include <QJsonValue>

#include "presenters/child_run.h"
#include "presenters/program_choices.h"
#include "run/run_file/run_file.h"
#include "run/run_file/sqlite.h"
#include "run/run_file/versions.h"

namespace orrery::gui {

namespace {

bool hasCurrentFingerprint(const std::string& path, const std::string& fingerprint) try {
  const auto file = run_file::RunFile::open(path);
  return file && run_file::current_fingerprint(*file) == fingerprint;
} catch (const SqliteError&) {
  return false;
}

}  // namespace

ReproductionCheck::ReproductionCheck(const QString& program, const QString& runFile,
                                     const std::function<void()>& onMismatch)
    : process_(program) {
  const auto file = run_file::RunFile::open(runFile.toStdString());
  if (!file || file->fingerprint().empty()) return;
  const RunOrder order = orderOf(file->head());
  QStringList arguments{QStringLiteral("run"), QStringLiteral("--json"), QStringLiteral("--seed=%1").arg(order.seed),
                        QStringLiteral("--until=%1ns").arg(file->reached().nanoseconds())};
  arguments << scenarioOptions(order) << order.scenario << ProgramChoices::instance().argumentsFor(order, false);
  if (const auto result = file->result(); result && ProgramChoices::instance().differFrom(result->programs)) {
    warning_ = QObject::tr(
        "The stored run was recorded with another version of the program. A changed run may differ from it even "
        "before the change.");
    return;
  }

  const auto compare = [this, onMismatch, path = runFile.toStdString(), stored = file->fingerprint(),
                        version = file->head().version](const ChildCommand::Result& run) {
    const QJsonDocument result = QJsonDocument::fromJson(run.output);
    const std::string fingerprint = result[u"runs"][0][u"fingerprint"].toString().toStdString();
    // If the scenario cannot be run, the branch fails with its own error.
    if (fingerprint.empty() || fingerprint == stored || hasCurrentFingerprint(path, fingerprint)) return;
    warning_ = QObject::tr("%1. A changed run may differ from the stored run even before the change.")
                   .arg(QString::fromStdString(run_file::not_reproduced_text(version, stored)));
    onMismatch();
  };
  QObject::connect(&process_, &ChildCommand::finished, &process_, compare);
  process_.start(arguments);
}

}  // namespace orrery::gui
