#include "presenters/explainer.h"

#include <QJsonArray>
#include <QJsonDocument>

#include "presenters/branches.h"
#include "presenters/program_choices.h"

namespace orrery::gui {

Explainer::Explainer(const QString& program, RunOrder order, RunSession& session)
    : QObject(&session), session_(session), order_(std::move(order)), process_(program, QProcess::StandardError) {
  process_.useProcessGroup();
  // Progress comes as JSON Lines; any other line is an error message.
  connect(&process_, &ChildCommand::line, this, [this](const QByteArray& line) {
    const QJsonObject progress = QJsonDocument::fromJson(line).object();
    if (progress.isEmpty()) state_.error += QString::fromUtf8(line);
    state_.runsDone = progress[u"runs"].toInt();
    state_.runsPlanned = progress[u"planned"].toInt();
    emit progressed();
  });
  connect(&process_, &ChildCommand::finished, this, [this](ChildCommand::Result result) {
    result.errors = (state_.error + result.errors).trimmed();
    state_ = {.report = QJsonDocument::fromJson(result.output).object()};
    if (state_.report.isEmpty()) state_.error = result.why(tr("Explain"));
    emit ended();
  });
}

void Explainer::start() {
  session_.setCovered(false);
  if (isRunning() || !state_.report.isEmpty()) return;
  state_ = {};
  const QStringList command = QStringLiteral("explain - --json --progress --seed %1").arg(order_.seed).split(u' ');
  process_.start(command + scenarioOptions(order_) + ProgramChoices::instance().argumentsFor(order_),
                 order_.draft.toUtf8());
  emit progressed();
}

void Explainer::cancel() {
  process_.cancel();
  state_ = {};
  emit ended();
}

void Explainer::compare(int finding, int line) {
  RunOrder changed = order_;
  for (const auto& one : state().report[u"findings"][finding][u"lines"][line][u"overrides"].toArray())
    changed.set << one[u"path"].toString() + u'=' + one[u"value"].toString();
  emit comparisonWanted(changed, Branches::changeText(order_, changed, order_.draft));
}

}  // namespace orrery::gui
