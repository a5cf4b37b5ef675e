#include "presenters/seed_batch.h"

#include <limits>

#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "apps/cli/common/exit_code.h"
#include "base/text/quoted.h"
#include "models/qt_text.h"
#include "presenters/program_choices.h"
#include "study/experiment/storage/stored_results.h"

namespace orrery::gui {

namespace {

MetricUnit unitOf(const QString& text) {
  for (const MetricUnit unit : {MetricUnit::duration, MetricUnit::bytes, MetricUnit::memory, MetricUnit::percent,
                                MetricUnit::rate, MetricUnit::ratio})
    if (qt(base_unit_text(unit)) == text) return unit;
  return MetricUnit::count;
}

}  // namespace

SeedBatch::SeedBatch(const QString& program, QObject* parent)
    : QObject(parent), process_(program, QProcess::StandardOutput) {
  connect(&process_, &ChildCommand::line, this, &SeedBatch::read);
  connect(&process_, &ChildCommand::finished, this, &SeedBatch::end);
}

void SeedBatch::vary(RunOrder order, const QStringList& paths, const QStringList& options) {
  order.set.removeIf([&](const QString& change) { return paths.contains(qt(path_and_value(change.toStdString()).first)); });
  if (paths.contains(QLatin1String("variant"))) order.variant.clear();
  asked_ = order;
  QString scenario = order.scenario;
  if (!order.draft.isEmpty()) {
    scenario = folder_.filePath(QFileInfo(scenario).completeBaseName() + QStringLiteral(".yaml"));
    QFile file(scenario);
    const QByteArray text = order.draft.toUtf8();
    if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size()) {
      emit ended(tr("%1 cannot be written: %2").arg(scenario, file.errorString()));
      return;
    }
  }
  QStringList arguments{scenario};
  if (!order.draft.isEmpty()) arguments << QStringLiteral("--as") << order.scenario;
  if (!order.variant.isEmpty()) arguments << QStringLiteral("--variant") << order.variant;
  for (const QString& change : order.set) arguments << QStringLiteral("--set") << change;
  start(arguments + options + ProgramChoices::instance().argumentsFor(order));
}

void SeedBatch::runExperiment(const QString& file) {
  asked_.reset();
  start(QStringList{file} + ProgramChoices::instance().argumentsForExperiment(file));
}

void SeedBatch::start(QStringList arguments) {
  // A folder holds one batch, so that a level's name stands for the same runs as long as the folder is in use.
  if (!isCancelled_ || arguments != arguments_) out_ = folder_.filePath(QStringLiteral("results-%1").arg(++folders_));
  arguments_ = arguments;
  isCancelled_ = hasBegun_ = false;
  arguments.prepend(QStringLiteral("batch"));
  process_.start(arguments << QStringLiteral("--out") << out_ << QStringLiteral("--json"));
}

QString SeedBatch::open(const QString& path) {
  auto results = readResults(path.toStdString());
  if (!results) return qt(results.error());
  path_ = QFileInfo(path).absoluteFilePath();
  results_ = *std::move(results);
  return {};
}

void SeedBatch::cancel() {
  if (!isRunning()) return;
  isCancelled_ = true;
  process_.stop();
}

QString SeedBatch::save(const QString& folder) {
  cancel();
  const auto saved = experiment::save_results(path_.toStdString(), folder.toStdString());
  if (!saved) return qt(saved.error());
  isUnsaved_ = false;
  return {};
}

RunOrder SeedBatch::orderOf(std::size_t level, std::uint64_t seed) const {
  const QString name = qt(results_.experiment.levels[level].name);
  // A run of a draft keeps the path of its scenario.
  const auto settings = results_.summary ? variedSettings(results_.experiment, level) : std::nullopt;
  if (settings && varied_ && !varied_->draft.isEmpty()) {
    RunOrder order = *varied_;
    order.seed = seed;
    order.variant = qt(settings->variant);
    for (const auto& [path, value] : settings->overrides) order.set << qt(path) + u'=' + qt(value);
    return order;
  }
  return {{}, seed, {}, {}, {}, path_, name};
}

// The first line names levels and measures; those with a seed are runs.
void SeedBatch::read(const QByteArray& text) {
  const QJsonObject line = QJsonDocument::fromJson(text).object();
  if (!hasBegun_ && line.contains(QStringLiteral("levels")))
    begin(line);
  else if (hasBegun_ && line.contains(QStringLiteral("seed")))
    add(line);
  if (hasBegun_) emit grew();
}

void SeedBatch::begin(const QJsonObject& head) {
  hasBegun_ = true;
  path_ = out_;
  varied_ = asked_;
  results_ = {};
  levels_.clear();
  done_ = 0;
  total_ = static_cast<std::uint64_t>(head[QStringLiteral("runs")].toInteger());
  phase_ = head[QStringLiteral("objectives")].toArray().isEmpty() ? Phase::grid : Phase::search;
  for (const QJsonValue& one : head[QStringLiteral("measures")].toArray()) {
    experiment::Measure& measure = results_.experiment.measures.emplace_back();
    measure.name = one[QStringLiteral("name")].toString().toStdString();
    measure.unit = unitOf(one[QStringLiteral("unit")].toString());
  }
  // The other measures are the windows of time series.
  results_.runs.resize(static_cast<std::size_t>(head[QStringLiteral("scalar_measures")].toInteger()));
  for (const QJsonValue& name : head[QStringLiteral("levels")].toArray()) addLevel(name.toString());
  emit began();
}

void SeedBatch::addLevel(const QString& name) {
  if (!levels_.emplace(name, levels_.size()).second) return;
  results_.experiment.levels.emplace_back().name = name.toStdString();
  for (auto& levels : results_.runs) levels.emplace_back();
}

void SeedBatch::add(const QJsonObject& run) {
  // A tuned batch chooses its levels while it runs.
  if (phase_ != Phase::grid) addLevel(run[QStringLiteral("level")].toString());
  if (run[QStringLiteral("phase")].toString() == u"confirmation") phase_ = Phase::confirmation;
  const auto level = levels_.find(run[QStringLiteral("level")].toString());
  if (level == levels_.end()) return;
  ++done_;
  isUnsaved_ = true;
  const QJsonArray figures = run[QStringLiteral("figures")].toArray();
  const auto seed = run[QStringLiteral("seed")].toVariant().toULongLong();
  for (std::size_t measure = 0; measure < results_.runs.size(); ++measure) {
    const QJsonValue figure = figures.at(static_cast<qsizetype>(measure));
    // A word says that what was waited for never came.
    results_.runs[measure][level->second].push_back(
        {seed, figure.isString() ? std::numeric_limits<double>::infinity() : figure.toDouble(kNoValue)});
  }
}

void SeedBatch::end(const ChildCommand::Result& result) {
  // Failed expectations and aborted runs change the exit code too, and are part of the results.
  const bool isWhole =
      hasBegun_ && result.exitCode >= 0 && result.exitCode != static_cast<int>(cli::ExitCode::bad_input);
  // The stored results of a tuned batch have only its finalists, so an unfinished one goes on showing its search.
  const QString unread = isWhole || (hasBegun_ && phase_ == Phase::grid) ? open(path_) : QString();
  emit ended(isWhole ? unread : isCancelled_ ? tr("The batch was cancelled. Resume continues it.") : result.why(tr("The batch")));
}

}  // namespace orrery::gui
