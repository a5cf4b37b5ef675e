#include "presenters/failure_search.h"

#include <utility>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "presentation/cards/phrases.h"
#include "presenters/program_choices.h"

namespace orrery::gui {

namespace {

FoundFailure failureOf(const QJsonObject& finding, const QString& scenario) {
  const QJsonObject example = finding[u"example"].toObject();
  const QString kind = finding[u"kind"].toString();
  FoundFailure found{.detail = finding[u"text"].toString(),
                     .record = RecordId{finding[u"record"].toVariant().toULongLong()},
                     .faults = example[u"after"][u"faults"].toInt()};
  if (kind == u"invariant")
    found.headline =
        QObject::tr("the invariant %1 is violated")
            .arg(QString::fromStdString(scene::phrase::invariant(finding[u"name"].toString().toStdString())));
  else if (kind == u"expectation")
    found.headline = QObject::tr("an expectation fails");
  else if (kind == u"recovery")
    found.headline = QObject::tr("the system does not recover");
  else
    found.headline = kind == u"program-error" ? QObject::tr("the program fails") : QObject::tr("Orrery crashes");
  if (finding[u"expected"].toBool()) found.detail += QObject::tr("\nThe original scenario expects this violation.");
  found.order.scenario = scenario;
  found.order.seed = example[u"seed"].toVariant().toULongLong();
  found.order.draft =
      QStringLiteral("# Fails with --seed %1\n").arg(found.order.seed) + example[u"scenario_text"].toString();
  return found;
}

SearchOutcome outcomeOf(const QJsonObject& report, const QString& scenario) {
  SearchOutcome outcome;
  const QJsonArray findings = report[u"findings"].toArray();
  for (const auto& finding : findings)
    if (finding.toObject().value(u"example").isObject()) return {.found = failureOf(finding.toObject(), scenario)};
  const QJsonValue variant = report[u"variants"][0];
  outcome.runs = variant[u"runs"].toInt() - variant[u"aborted_runs"].toInt();
  for (const auto& name : variant[u"never_exercised"].toArray()) outcome.unexercised << name.toString();
  outcome.whyNoRecovery = variant[u"recovery_not_checked_because"].toString();
  outcome.hasInvariants = !variant[u"invariants"].toArray().isEmpty();
  outcome.whyNoEvidence = variant[u"no_evidence_because"].toString();
  if (!findings.isEmpty())
    outcome.error =
        QObject::tr("A run failed, but not again as a scenario file: %1").arg(findings[0][u"text"].toString());
  else if (outcome.runs == 0)
    outcome.error = QObject::tr("No run gave a result: %1").arg(variant[u"aborted_because"].toString());
  return outcome;
}

}  // namespace

FailureSearch::FailureSearch(const QString& program) : process_(program, QProcess::StandardError) {
  connect(&process_, &ChildCommand::line, this, &FailureSearch::readProgress);
  connect(&process_, &ChildCommand::finished, this, &FailureSearch::end);
}

void FailureSearch::start(const RunOrder& order, int firstSeed, int runs, bool checksExpectations) {
  scenario_ = order.scenario;
  complaint_.clear();
  QStringList arguments = QStringLiteral("fuzz - --first --json --progress --seed %1 --runs %2")
                              .arg(firstSeed)
                              .arg(runs)
                              .split(QLatin1Char(' '));
  arguments << scenarioOptions(order) << QStringLiteral("--out") << folder_.path();
  if (checksExpectations) arguments << QStringLiteral("--expectations");
  process_.start(arguments + ProgramChoices::instance().argumentsFor(order), order.draft.toUtf8());
}

// Progress comes as JSON Lines; any other line is an error message.
void FailureSearch::readProgress(const QByteArray& line) {
  const QJsonObject progress = QJsonDocument::fromJson(line).object();
  if (progress[u"phase"] == QLatin1String("search"))
    emit progressed(progress[u"runs"].toInt());
  else if (progress[u"phase"] == QLatin1String("shrink"))
    emit shrinking();
  else
    complaint_ += QString::fromUtf8(line);
}

void FailureSearch::end(const ChildCommand::Result& result) {
  const QJsonObject report = QJsonDocument::fromJson(result.output).object();
  if (!report.isEmpty()) return emit ended(outcomeOf(report, scenario_));
  emit ended({.error = complaint_.isEmpty() ? result.why(tr("The search")) : (complaint_ + result.errors).trimmed()});
}

}  // namespace orrery::gui
