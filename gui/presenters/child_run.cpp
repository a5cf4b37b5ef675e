#include "presenters/child_run.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QPointer>

#include "base/input/installation.h"
#include "base/text/quoted.h"
#include "presenters/program_choices.h"
#include "run/run_file/run_file.h"
#include "scenario/loader.h"
#include "view/comparison/changed_example.h"

namespace orrery::gui {

namespace {

constexpr int kPollMs = 10;
// The exit codes of `orrery run` that mean that there was a run: passed, failed, undecided (apps/cli/common/exit_code.h).
bool isVerdict(int exitCode) { return exitCode == 0 || exitCode == 1 || exitCode == 4; }

}  // namespace

RunOrder orderOf(const run_file::Head& head) {
  const auto text = [](const std::string& words) { return QString::fromStdString(words); };
  RunOrder order;
  order.scenario = text(QFileInfo::exists(text(head.path)) ? head.path : head.scenario);
  order.seed = head.seed;
  order.variant = text(head.variant);
  for (const auto& [path, value] : head.overrides) order.set << text(path) + QLatin1Char('=') + text(value);
  return order;
}

RunOrder firstOrderOf(const QString& scenario) {
  // The child process reports an invalid scenario.
  const auto loaded = load_scenario(scenario.toStdString());
  return {scenario, loaded ? loaded->seed : 1, {}, {}};
}

RunOrder completedOrder(RunOrder order) {
  if (!order.results.isEmpty() || (order.draft.isEmpty() && order.set.isEmpty())) return order;
  const std::string name = order.scenario.toStdString();
  const auto source = order.draft.isEmpty() ? read_scenario_text(name) : scenario_text_as(order.draft.toStdString(), name);
  if (!source) return order;
  LoadOptions options{order.variant.toStdString(), {}};
  for (const QString& change : order.set) options.overrides.push_back(path_and_value(change.toStdString()));
  if (const std::string text = view::withOriginalSetAside(*source, options); text != source->text)
    order.draft = QString::fromStdString(text);
  return order;
}

QStringList scenarioOptions(const RunOrder& order) {
  QStringList options;
  if (!order.variant.isEmpty()) options << QStringLiteral("--variant") << order.variant;
  for (const QString& change : order.set) options << QStringLiteral("--set") << change;
  if (!order.draft.isEmpty()) options << QStringLiteral("--as") << order.scenario;
  return options;
}

ChildRun::ChildRun(const QString& program, RunOrder order, QObject* parent)
    : QObject(parent), order_(completedOrder(std::move(order))), process_(program) {
  connect(&process_, &ChildCommand::finished, this, &ChildRun::end);
  connect(&poll_, &QTimer::timeout, this, &ChildRun::look);
}

QString ChildRun::programBesideThis() {
  const QString named = qEnvironmentVariable("ORRERY_PROGRAM");
  if (!named.isEmpty()) return named;
  return QString::fromStdString(command_program().string());
}

QString ChildRun::path() const { return folder_.filePath(QStringLiteral("run.orrery")); }

void ChildRun::start(bool mayAsk) {
  const QPointer alive(this);
  const QStringList programs = ProgramChoices::instance().argumentsFor(RunOrder(order_), mayAsk);
  if (alive == nullptr) return;
  const bool isDraft = !order_.draft.isEmpty();
  const bool isStored = !order_.results.isEmpty();
  QStringList arguments{isStored ? QStringLiteral("rerun") : QStringLiteral("run"),
                        isStored  ? order_.results
                        : isDraft ? QStringLiteral("-")
                                  : order_.scenario,
                        QStringLiteral("--seed"),
                        QString::number(order_.seed),
                        QStringLiteral("--quiet"),
                        QStringLiteral("--color"),
                        QStringLiteral("never"),
                        QStringLiteral("--packed"),
                        QStringLiteral("--trace"),
                        path()};
  if (isStored) arguments << QStringLiteral("--level=") + order_.level;
  poll_.start(kPollMs);
  process_.start(arguments + scenarioOptions(order_) + programs, order_.draft.toUtf8());
}

void ChildRun::cancel() {
  poll_.stop();
  process_.cancel();
}

bool ChildRun::canBeOpened() const {
  if (!QFileInfo::exists(path())) return false;
  const auto file = run_file::RunFile::open(path().toStdString());
  // A room offers its panels by what the nodes show when they start.
  return file && !file->info().nodes.empty() && (file->reached() > Instant::start() || !isRunning());
}

void ChildRun::look() {
  if (isOpen_ || !canBeOpened()) return;
  isOpen_ = true;
  poll_.stop();
  emit opened(path());
}

void ChildRun::end(const ChildCommand::Result& result) {
  look();
  poll_.stop();
  if (isVerdict(result.exitCode) && isOpen_) return emit ended();
  emit failed(result.why(tr("the run")));
}

}  // namespace orrery::gui
