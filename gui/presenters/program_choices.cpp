#include "presenters/program_choices.h"

#include <algorithm>
#include <utility>

#include <QFileInfo>

#include "base/input/installation.h"
#include "base/text/quoted.h"
#include "models/qt_text.h"
#include "parts/kit/program_binding.h"
#include "presenters/child_run.h"
#include "run/programs.h"
#include "scenario/loader.h"
#include "study/experiment/planning/experiment_file.h"
#include "study/experiment/planning/plan.h"
#include "study/experiment/storage/stored_results.h"

namespace orrery::gui {

namespace {

std::string digestOfProgram(const QString& path) { return program_digest(program_files(path.toStdString())); }

// Most scenarios need not be loaded to know that they have none. One with mistakes has none either.
std::vector<std::string> programGroupsOf(const ScenarioText& text, const LoadOptions& options) {
  const auto mentions = [](const std::string& words) { return words.find("program") != std::string::npos; };
  if (!mentions(text.text) &&
      std::ranges::none_of(options.overrides, [&](const auto& one) { return mentions(one.second); }))
    return {};
  const auto scenario = load_scenario_text(text, options);
  return scenario ? program_groups(*scenario) : std::vector<std::string>();
}

}  // namespace

ProgramChoices& ProgramChoices::instance() {
  static ProgramChoices choices;
  return choices;
}

void ProgramChoices::openAnother() {
  chosen_.clear();
  subject_.clear();
  for (const QString& binding : std::exchange(preset_, {}))
    chosen_[binding.section(u'=', 0, 0)] = {QFileInfo(binding.section(u'=', 1)).absoluteFilePath()};
  emit changed();
}

bool ProgramChoices::choose(const QString& group) {
  const QString path = chooser_ ? chooser_(group) : QString();
  if (path.isEmpty()) return false;
  chosen_[group] = {path};
  emit changed();
  return true;
}

QStringList ProgramChoices::argumentsFor(const RunOrder& order, bool mayAsk) {
  if (!order.results.isEmpty()) {
    const auto recorded = experiment::find_recorded(order.results.toStdString(), order.level.toStdString(), order.seed);
    if (!recorded) return {};
    // `orrery rerun` refuses any program but the recorded one, so the choice need not be tied to a file.
    const ScenarioText text = scenario_text_as(recorded->text, recorded->scenario);
    return arguments(subject_, programGroupsOf(text, {recorded->variant, recorded->settings}), mayAsk);
  }
  const std::string name = order.scenario.toStdString();
  const auto text =
      order.draft.isEmpty() ? read_scenario_text(name) : scenario_text_as(order.draft.toStdString(), name);
  if (!text) return {};
  LoadOptions options;
  options.variant = order.variant.toStdString();
  for (const QString& change : order.set) options.overrides.push_back(path_and_value(change.toStdString()));
  const QString file = QFileInfo(qt(text->path)).canonicalFilePath();
  return arguments(file.isEmpty() ? order.scenario : file, programGroupsOf(*text, options), mayAsk);
}

QStringList ProgramChoices::argumentsForExperiment(const QString& subject) {
  const std::string file = experiment::find_experiment(subject.toStdString());
  // Planning takes time, and no shipped experiment has a program.
  if (file.starts_with(shipped_scenarios().string())) return {};
  const auto planned = experiment::read_experiment(file).and_then(experiment::plan);
  if (!planned) return {};
  std::vector<std::string> groups;
  for (const experiment::Level& level : planned->levels)
    for (std::string& group : program_groups(level.scenario))
      if (std::ranges::count(groups, group) == 0) groups.push_back(std::move(group));
  return arguments(subject, groups, true);
}

QStringList ProgramChoices::arguments(const QString& subject, const std::vector<std::string>& groups, bool mayAsk) {
  if (groups.empty()) return {};
  if (!subject_.isEmpty() && subject != subject_) chosen_.clear();
  subject_ = subject;
  QStringList options;
  for (const std::string& name : groups) {
    const QString group = qt(name);
    if (!chosen_.contains(group) && !(mayAsk && choose(group))) break;
    Choice& choice = chosen_.at(group);
    choice.digest = digestOfProgram(choice.path);
    options << QStringLiteral("--node=%1=%2").arg(group, choice.path);
  }
  emit changed();
  return options;
}

QStringList ProgramChoices::files() const {
  QStringList all;
  for (const auto& [group, choice] : chosen_)
    for (const std::filesystem::path& file : program_files(choice.path.toStdString())) all << qt(file.string());
  return all;
}

QStringList ProgramChoices::changedGroups() const {
  QStringList groups;
  for (const auto& [group, choice] : chosen_)
    if (!choice.digest.empty() && choice.digest != digestOfProgram(choice.path)) groups << group;
  return groups;
}

bool ProgramChoices::differFrom(const std::vector<ProgramUse>& recorded) const {
  return std::ranges::any_of(recorded, [&](const ProgramUse& program) {
    const auto choice = chosen_.find(qt(program.group));
    return choice != chosen_.end() && choice->second.digest != program.digest;
  });
}

}  // namespace orrery::gui
