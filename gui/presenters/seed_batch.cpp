#include "presenters/seed_batch.h"

#include <algorithm>
#include <limits>

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "models/qt_text.h"

namespace orrery::gui {

namespace {

MetricUnit unitOf(const QString& text) {
  for (const MetricUnit unit :
       {MetricUnit::duration, MetricUnit::bytes, MetricUnit::percent, MetricUnit::rate, MetricUnit::ratio})
    if (qt(base_unit_text(unit)) == text) return unit;
  return MetricUnit::count;
}

}  // namespace

SeedBatch::SeedBatch(QString program, RunOrder order, QObject* parent)
    : QObject(parent), program_(std::move(program)), order_(std::move(order)) {
  connect(&process_, &QProcess::readyReadStandardOutput, this, &SeedBatch::read);
  connect(&process_, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
    if (error == QProcess::FailedToStart) emit ended(tr("%1 cannot be started").arg(program_));
  });
  connect(&process_, &QProcess::finished, this, [this](int exitCode) {
    read();
    const QString why = QString::fromUtf8(process_.readAllStandardError()).trimmed();
    const bool isWhole = total_ > 0 && done_ == total_;
    emit ended(isWhole         ? QString()
               : isCancelled_  ? tr("The batch was cancelled.")
               : why.isEmpty() ? tr("The batch exited with code %1 and no error message.").arg(exitCode)
                               : why);
  });
}

SeedBatch::~SeedBatch() {
  disconnect(&process_, nullptr, this, nullptr);
  cancel();
}

void SeedBatch::start(const QString& path, const QString& values, int seeds) {
  path_ = path;
  done_ = total_ = broken_ = 0;
  experiment_ = {};
  experiment_.seeds = {1, static_cast<std::uint64_t>(seeds)};
  figures_.clear();
  isCancelled_ = false;
  QString scenario = order_.scenario;
  if (!order_.draft.isEmpty()) {
    scenario = folder_.filePath(QStringLiteral("draft.yaml"));
    QFile file(scenario);
    const QByteArray text = order_.draft.toUtf8();
    if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size()) {
      emit ended(tr("%1 cannot be written: %2").arg(scenario, file.errorString()));
      return;
    }
  }
  QStringList arguments{QStringLiteral("batch"),   scenario,
                        QStringLiteral("--vary"),  path + QLatin1Char('=') + values,
                        QStringLiteral("--seeds"), QStringLiteral("1..%1").arg(seeds),
                        QStringLiteral("--out"),   folder_.filePath(QStringLiteral("results")),
                        QStringLiteral("--json")};
  if (!order_.variant.isEmpty()) arguments << QStringLiteral("--variant") << order_.variant;
  for (const QString& change : order_.set)
    if (!change.startsWith(path + QLatin1Char('='))) arguments << QStringLiteral("--set") << change;
  process_.start(program_, arguments);
  process_.closeWriteChannel();
}

void SeedBatch::cancel() {
  if (!isRunning()) return;
  isCancelled_ = true;
  process_.kill();
  process_.waitForFinished();
}

RunOrder SeedBatch::orderOf(std::size_t level, std::uint64_t seed) const {
  RunOrder order = order_;
  order.seed = seed;
  order.set.removeIf([&](const QString& change) { return change.startsWith(path_ + QLatin1Char('=')); });
  order.set << path_ + QLatin1Char('=') + qt(experiment_.levels[level].name);
  return order;
}

// The first line names levels and measures; every other is a run.
void SeedBatch::read() {
  const int before = done_;
  while (process_.canReadLine()) {
    const QJsonObject line = QJsonDocument::fromJson(process_.readLine()).object();
    if (line.contains(QStringLiteral("levels")))
      begin(line);
    else if (!figures_.empty())
      add(line);
  }
  if (done_ > before || !experiment_.levels.empty()) emit grew();
}

void SeedBatch::begin(const QJsonObject& head) {
  total_ = head[QStringLiteral("runs")].toInt();
  for (const QJsonValue& name : head[QStringLiteral("levels")].toArray())
    experiment_.levels.push_back({name.toString().toStdString(), {}, {}});
  for (const QJsonValue& measure : head[QStringLiteral("measures")].toArray()) {
    const std::string name = measure[QStringLiteral("name")].toString().toStdString();
    experiment_.measures.push_back({name, unitOf(measure[QStringLiteral("unit")].toString()), false, name});
  }
  figures_.assign(experiment_.measures.size(), {});
  for (auto& levels : figures_) levels.resize(experiment_.levels.size());
}

void SeedBatch::add(const QJsonObject& run) {
  ++done_;
  const QJsonArray figures = run[QStringLiteral("figures")].toArray();
  if (figures.isEmpty()) ++broken_;
  const std::string name = run[QStringLiteral("level")].toString().toStdString();
  const auto level = std::find_if(experiment_.levels.begin(), experiment_.levels.end(),
                                  [&](const experiment::Level& one) { return one.name == name; });
  if (level == experiment_.levels.end()) return;
  const auto seed = static_cast<std::uint64_t>(run[QStringLiteral("seed")].toInteger());
  for (qsizetype i = 0; i < figures.size(); ++i) {
    if (figures[i].isNull()) continue;
    // A word says that what was waited for never came.
    const double figure = figures[i].isDouble() ? figures[i].toDouble() : std::numeric_limits<double>::infinity();
    auto& sample = figures_[static_cast<std::size_t>(i)][static_cast<std::size_t>(level - experiment_.levels.begin())];
    const auto at = std::find_if(sample.rbegin(), sample.rend(), [&](const auto& one) { return one.seed < seed; });
    sample.insert(at.base(), {seed, figure});
  }
}

}  // namespace orrery::gui
