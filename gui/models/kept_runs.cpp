#include "models/kept_runs.h"

#include <QSettings>

#include "models/qt_text.h"
#include "screens/run_list.h"

namespace orrery::gui {

namespace {

constexpr const char* kKeptRunsKey = "keptRuns";
constexpr std::size_t kKeptRunsMax = 8;

}  // namespace

void keepRun(KeptRun run) {
  const LoadOptions options{run.variant.toStdString(), {}};
  const auto shipped = load_scenario(run.scenario.toStdString(), options),
             changed =
                 load_scenario_text(scenario_text_as(run.text.toStdString(), run.scenario.toStdString()), options);
  const std::string changes = shipped && changed ? screens::changes_phrase(*shipped, *changed) : "";
  if (changes.empty()) return;
  run.name = QObject::tr("With %1").arg(qt(changes));
  run.title = shipped->title.empty() ? run.scenario : qt(shipped->title);
  std::vector<KeptRun> all = keptRuns();
  std::erase_if(all, [&](const KeptRun& one) { return one.scenario == run.scenario; });
  all.insert(all.begin(), run);
  all.resize(std::min(all.size(), kKeptRunsMax));
  QVariantList stored;
  for (const KeptRun& one : all)
    stored << QVariant(
        QStringList{one.scenario, one.variant, QString::number(one.seed), one.text, one.name, one.title});
  QSettings().setValue(kKeptRunsKey, stored);
}

std::vector<KeptRun> keptRuns() {
  std::vector<KeptRun> all;
  for (const QVariant& stored : QSettings().value(kKeptRunsKey).toList()) {
    const QStringList fields = stored.toStringList();
    all.push_back({fields.value(0), fields.value(1), fields.value(2).toULongLong(), fields.value(3), fields.value(4),
                   fields.value(5)});
  }
  return all;
}

}  // namespace orrery::gui
