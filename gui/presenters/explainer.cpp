#include "presenters/explainer.h"

#include <QJsonDocument>

#include "presenters/program_choices.h"

namespace orrery::gui {

Explainer::Explainer(const QString& program) : process_(program, QProcess::StandardError) {
  process_.useProcessGroup();
  connect(&process_, &ChildCommand::line, this, &Explainer::readProgress);
  connect(&process_, &ChildCommand::finished, this, &Explainer::finish);
}

void Explainer::start(const RunOrder& order, const QStringList& options) {
  process_.cancel();
  state_ = {};
  messages_.clear();
  const QStringList command = QStringLiteral("explain - --json --progress --seed %1").arg(order.seed).split(u' ');
  process_.start(command + options + scenarioOptions(order) + ProgramChoices::instance().argumentsFor(order),
                 order.draft.toUtf8());
  emit changed();
}

void Explainer::cancel() {
  if (!isRunning()) return;
  process_.cancel();
  emit changed();
}

void Explainer::readProgress(const QByteArray& line) {
  const QJsonObject progress = QJsonDocument::fromJson(line).object();
  if (progress.isEmpty()) messages_ += QString::fromUtf8(line);
  state_.runsDone = progress[u"runs"].toInt(state_.runsDone);
  state_.runsPlanned = progress[u"planned"].toInt(state_.runsPlanned);
  if (progress.contains(u"report")) state_.report = remedyReportOf(progress[u"report"].toObject());
  emit changed();
}

void Explainer::finish(ChildCommand::Result result) {
  const QJsonObject report = QJsonDocument::fromJson(result.output).object();
  result.errors = (messages_ + result.errors).trimmed();
  state_.isComplete = !report.isEmpty();
  if (state_.isComplete)
    state_.report = remedyReportOf(report);
  else
    state_.error = result.why(tr("The search"));
  emit changed();
}

}  // namespace orrery::gui
