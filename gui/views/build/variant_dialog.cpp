#include "views/build/variant_dialog.h"

#include "models/qt_text.h"
#include "models/variant_edit.h"
#include "presenters/branches.h"
#include "scenario/document/yaml_nodes.h"
#include "views/common/pill.h"
#include "views/common/settings_dialog.h"
#include "views/editor/editor_desk.h"
#include "views/window/run_room.h"

namespace orrery::gui {

QString askForVariant(QWidget& window, EditorDesk& desk, RunRoom* room) {
  const builder::SystemBuilder& system = desk.system();
  if (!system.errors().empty()) return QObject::tr("Complete the system first.");
  const auto changes = editing::settingDifferences(desk.baseline(), system.text(), system.variant());
  if (changes.empty())
    return QObject::tr("Change a setting or add a fault first. All variants have the same groups and connections.");
  const Branches::Series series = room != nullptr ? room->branches().seriesOf(room->branch()) : Branches::Series();
  std::vector<editing::SettingField> fields{
      {"title", {"title", ParameterType::text, "", "", "Title of the new variant"}, "Changed", {}, true, "Title"}};
  constexpr Parameter kChoice{"", ParameterType::section, "none", "",
                              "On: only the new variant has this change. Off: all variants have it"};
  for (const editing::SettingDifference& change : changes) {
    const editing::DifferenceWords words = editing::wordsOf(change, system.root());
    const bool isLatest = words.part == series.lastPart &&
                          (series.changes.empty() ||
                           std::ranges::count(series.changes, words.setting, &editing::DifferenceWords::setting) > 0);
    fields.push_back({change.path, kChoice, std::string(isLatest || changes.size() == 1 ? editing::kSectionOn : "")});
    fields.back().label = words.part + ": " + words.setting + " " + words.before + " → " + words.after;
  }
  const auto apply = [&desk, changes, fields](const std::vector<editing::SettingChange>& answers) -> std::string {
    const auto answerTo = [&](const editing::SettingField& field) {
      const auto answer = std::ranges::find(answers, field.path, &editing::SettingChange::path);
      return answer == answers.end() ? field.value : answer->yaml;
    };
    std::vector<editing::SettingDifference> chosen;
    for (std::size_t i = 0; i < changes.size(); ++i)
      if (!answerTo(fields[i + 1]).empty()) chosen.push_back(changes[i]);
    const std::string title = text_at(parse_map("title: " + answerTo(fields[0])).value_or(empty_map()), "title");
    if (chosen.empty() || title.empty()) return "The variant needs a title and at least one change.";
    const builder::SystemBuilder& now = desk.system();
    const EditedText edited = withVariant(now.text(), now.variant(), title, chosen);
    if (std::string error = edited ? now.newError(*edited) : edited.error(); !error.empty()) return error;
    desk.edit(*edited, QObject::tr("variant %1").arg(qt(title)), qt(variantIdFor(now.text(), title)));
    return {};
  };
  auto* dialog = new SettingsDialog(window, QObject::tr("Which changes make up the new variant?"), fields, apply);
  dialog->findChild<QWidget*>(qt("title"))->setMinimumWidth(scaledPixels(200));
  dialog->open();
  return {};
}

}  // namespace orrery::gui
