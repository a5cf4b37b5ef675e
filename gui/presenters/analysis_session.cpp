#include "presenters/analysis_session.h"

#include <QPointer>

#include "base/text/json.h"
#include "base/text/quoted.h"
#include "models/qt_text.h"
#include "presenters/program_choices.h"

namespace orrery::gui {

namespace {

using JobCommand = screens::StartJob::Command;

// A job can report hundreds of times a second.
constexpr int kProgressIntervalMs = 100;

screens::Json objectIn(const QByteArray& text) {
  screens::Json json = parse_json(text.toStdString());
  return json.is_object() ? json : screens::Json();
}

}  // namespace

screens::Source sourceOf(const RunOrder& order) {
  screens::Source source{order.scenario.toStdString(), order.draft.toStdString(), order.variant.toStdString(),
                         order.seed};
  for (const QString& change : order.set) source.overrides.push_back(path_and_value(change.toStdString()));
  return source;
}

RunOrder orderOf(const screens::Source& source) {
  RunOrder order{qt(source.name), source.seed.value_or(1), qt(source.variant), {}, qt(source.text)};
  for (const auto& [path, value] : source.overrides) order.set << qt(path) + u'=' + qt(value);
  return order;
}

AnalysisSession::AnalysisSession(QString program, screens::Analysis::Use use)
    : program_(std::move(program)), analysis_(use) {
  announcement_.setSingleShot(true);
  announcement_.setInterval(kProgressIntervalMs);
  connect(&announcement_, &QTimer::timeout, this, &AnalysisSession::changed);
}

void AnalysisSession::show(const screens::ShownRun& run) {
  analysis_.show(run);
  carryOutRequests();
}

void AnalysisSession::open(std::optional<screens::Analysis::Tab> tab) {
  analysis_.open(tab);
  carryOutRequests();
}

void AnalysisSession::close() {
  analysis_.close();
  carryOutRequests();
}

void AnalysisSession::act(const QString& id) {
  analysis_.act(id.toStdString());
  carryOutRequests();
}

// A request can open a dialog, during which the page that owns this can be closed.
void AnalysisSession::carryOutRequests() {
  const std::vector<screens::Request> requests = analysis_.take_requests();
  emit changed();
  const QPointer alive(this);
  for (const screens::Request& request : requests) {
    if (alive == nullptr) return;
    if (const auto* wanted = std::get_if<screens::StartJob>(&request))
      start(*wanted);
    else if (const auto* cancelled = std::get_if<screens::CancelJob>(&request))
      cancel(cancelled->job);
    else
      emit requested(request);
  }
}

QStringList AnalysisSession::argumentsOf(const screens::StartJob& wanted) const {
  const auto words = [](const QString& line) { return line.split(u' '); };
  const QString own = QStringLiteral("- --json --progress --seed %1").arg(wanted.source.seed.value_or(1));
  switch (wanted.command) {
    case JobCommand::remedies: return words("explain " + own + " --limits");
    case JobCommand::causes: return words("explain " + own + " --causes-only");
    case JobCommand::weak_points: return words("weak-points " + own);
    case JobCommand::seeds:
      return words(QStringLiteral("run - --json --seeds %1..%2")
                       .arg(wanted.first_seed)
                       .arg(wanted.first_seed + wanted.runs - 1));
    case JobCommand::random_faults: break;
  }
  QStringList fuzz = words(
      QStringLiteral("fuzz - --first --json --progress --seed %1 --runs %2").arg(wanted.first_seed).arg(wanted.runs));
  if (folder_) fuzz << QStringLiteral("--out") << folder_->path();
  if (wanted.checks_expectations) fuzz << QStringLiteral("--expectations");
  return fuzz;
}

void AnalysisSession::start(const screens::StartJob& wanted) {
  if (wanted.command == JobCommand::random_faults) folder_.emplace();
  const auto lines = wanted.command == JobCommand::seeds ? QProcess::StandardOutput : QProcess::StandardError;
  const QPointer command = (jobs_[wanted.job] = {std::make_unique<ChildCommand>(program_, lines)}).command.get();
  command->useProcessGroup();
  connect(command, &ChildCommand::line, this,
          [this, job = wanted.job](const QByteArray& line) { readLine(job, line); });
  connect(command, &ChildCommand::finished, this,
          [this, wanted](const ChildCommand::Result& result) { finish(wanted, result); });
  const RunOrder order = orderOf(wanted.source);
  QStringList arguments = argumentsOf(wanted) + scenarioOptions(order);
  // The job can be cancelled while a dialog asks for a program.
  arguments += ProgramChoices::instance().argumentsFor(order);
  if (command != nullptr) command->start(arguments, order.draft.toUtf8());
}

void AnalysisSession::cancel(int job) { jobs_.erase(job); }

void AnalysisSession::readLine(int job, const QByteArray& line) {
  if (const screens::Json progress = objectIn(line); progress.is_null())
    jobs_.at(job).messages += QString::fromUtf8(line);
  else
    analysis_.on_progress(job, progress);
  if (!announcement_.isActive()) announcement_.start();
}

void AnalysisSession::finish(const screens::StartJob& wanted, ChildCommand::Result result) {
  constexpr int kBadInputCode = 2;
  Job job = std::move(jobs_.at(wanted.job));
  jobs_.erase(wanted.job);
  // It is emitting this signal.
  job.command->setParent(this);
  job.command.release()->deleteLater();
  const screens::Json report = objectIn(result.output);
  const bool hasRunSeeds =
      wanted.command == JobCommand::seeds && result.exitCode >= 0 && result.exitCode != kBadInputCode;
  result.errors = (job.messages + result.errors).trimmed();
  if (hasRunSeeds || !report.is_null())
    analysis_.on_report(wanted.job, report);
  else
    analysis_.on_error(wanted.job, result.why(tr("The search")).toStdString());
  announcement_.stop();
  carryOutRequests();
}

}  // namespace orrery::gui
