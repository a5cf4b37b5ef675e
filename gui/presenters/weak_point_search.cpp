#include "presenters/weak_point_search.h"

#include <QJsonArray>
#include <QJsonDocument>

#include "presenters/program_choices.h"

namespace orrery::gui {

WeakPointSearch::WeakPointSearch(const QString& program) : process_(program, QProcess::StandardError) {
  process_.useProcessGroup();
  connect(&process_, &ChildCommand::line, this, &WeakPointSearch::readProgress);
  connect(&process_, &ChildCommand::finished, this, &WeakPointSearch::finish);
}

void WeakPointSearch::start(const RunOrder& order) {
  process_.cancel();
  order_ = order;
  report_ = {};
  messages_ = error_ = QString();
  isComplete_ = false;
  const QStringList command = QStringLiteral("weak-points - --json --progress --seed %1").arg(order.seed).split(u' ');
  process_.start(command + scenarioOptions(order) + ProgramChoices::instance().argumentsFor(order),
                 order.draft.toUtf8());
  emit changed();
}

void WeakPointSearch::cancel() {
  process_.cancel();
  emit changed();
}

QJsonObject WeakPointSearch::cell(int position) const { return report_[u"cells"].toArray().at(position).toObject(); }

void WeakPointSearch::readProgress(const QByteArray& line) {
  const QJsonObject progress = QJsonDocument::fromJson(line).object();
  if (progress.isEmpty())
    messages_ += QString::fromUtf8(line);
  else
    report_ = progress[u"report"].toObject();
  emit changed();
}

void WeakPointSearch::finish(ChildCommand::Result result) {
  const QJsonObject report = QJsonDocument::fromJson(result.output).object();
  result.errors = (messages_ + result.errors).trimmed();
  isComplete_ = !report.isEmpty() && !report[u"cut_short"].toBool();
  if (report.isEmpty())
    error_ = result.why(tr("The search"));
  else
    report_ = report;
  emit changed();
}

}  // namespace orrery::gui
