#include "views/editor/build_menus.h"

#include <QMenu>
#include <QTextDocument>

#include "models/qt_text.h"
#include "patterns/registry.h"
#include "scenario/language/language.h"
#include "views/common/settings_dialog.h"
#include "views/editor/scenario_editor.h"

namespace orrery::gui {

namespace {

QString menuText(std::string_view text) { return withoutMnemonic(qt(text)); }

// "web → stock (calls)"
QString linkText(const GroupLink& link) {
  const QString how = link.setting.empty() ? BuildMenus::tr("calls") : qt(link.setting).replace(u'_', u' ');
  return QStringLiteral("%1 → %2 (%3)").arg(menuText(link.from), menuText(link.to), how);
}

void explainIfEmpty(QMenu& menu, const QString& why) {
  if (menu.isEmpty()) menu.addAction(why)->setEnabled(false);
}

}  // namespace

BuildMenus::BuildMenus(ScenarioEditor& editor) : QObject(&editor), editor_(editor) {}

SystemBuilder BuildMenus::builder() const {
  const ScenarioDraft& draft = editor_.draft();
  return {scenario_text_as(draft.text().toStdString(), draft.subject().toStdString()), draft.variant().toStdString()};
}

void BuildMenus::take(const EditedText& edited) {
  edited ? editor_.replaceText(qt(*edited)) : editor_.showNote(qt(edited.error()));
}

void BuildMenus::fillAdd(QMenu& menu) {
  for (const Pattern* pattern : patterns()) {
    if (pattern->kinds.empty()) continue;
    // What all patterns share, such as clients and services, comes first and needs no submenu.
    const bool isShared = pattern->explanation.title.empty();
    QAction* first = menu.isEmpty() ? nullptr : menu.actions().front();
    QMenu& list = isShared ? menu : *menu.addMenu(menuText(pattern->explanation.title));
    list.setToolTipsVisible(true);
    for (const NodeKind& kind : pattern->kinds) {
      auto* action = new QAction(menuText(kind.name) + tr("…"), &list);
      action->setToolTip(Qt::convertFromPlainText(qt(kind.help), Qt::WhiteSpaceNormal));
      connect(action, &QAction::triggered, this, [this, &kind] { askForGroup(kind); });
      list.insertAction(isShared ? first : nullptr, action);
    }
  }
}

void BuildMenus::askForGroup(const NodeKind& kind) {
  const std::string suggested = builder().freeName(kind);
  std::vector<SettingField> fields{{"name", {"name", ParameterType::name, "", "", kind.help}, suggested}};
  if (!kind.is_single) fields.push_back(fieldOf(language::group.find("count")->parameter));
  const auto apply = [this, &kind, suggested](const std::vector<SettingChange>& changes) {
    std::string name = suggested, count;
    for (const SettingChange& change : changes) (change.path == "name" ? name : count) = change.yaml;
    const EditedText edited = builder().withGroup(name, kind, count);
    if (edited) take(edited);
    return edited ? std::string() : edited.error();
  };
  (new SettingsDialog(editor_, tr("Add a group of kind %1").arg(qt(kind.name)), std::move(fields), apply))->open();
}

void BuildMenus::fillConnect(QMenu& menu) {
  for (const std::string& group : builder().groups()) {
    QMenu* targets = menu.addMenu(menuText(group));
    // Each candidate costs a validation.
    connect(
        targets, &QMenu::aboutToShow, this, [this, targets, group] { addLinks(*targets, group); },
        Qt::SingleShotConnection);
  }
  explainIfEmpty(menu, tr("Add a group first"));
}

void BuildMenus::addLinks(QMenu& menu, const std::string& group) {
  for (const GroupLink& link : builder().possibleLinks(group))
    connect(menu.addAction(linkText(link)), &QAction::triggered, this,
            [this, link] { take(builder().withLink(link)); });
  explainIfEmpty(menu, tr("No further connection is valid"));
}

void BuildMenus::fillSettings(QMenu& menu) {
  const SystemBuilder system = builder();
  for (const std::string& group : system.groups()) addForms(menu, system, group);
  menu.addSeparator();
  connect(menu.addAction(tr("Scenario and network…")), &QAction::triggered, this,
          [this] { askForSettings(tr("Settings of the scenario"), builder().scenarioForm()); });
}

void BuildMenus::addForms(QMenu& menu, const SystemBuilder& system, const std::string& group) {
  connect(menu.addAction(tr("Settings of %1…").arg(menuText(group))), &QAction::triggered, this,
          [this, group] { askForSettings(tr("Settings of %1").arg(qt(group)), builder().groupForm(group)); });
  for (const GroupLink& link : system.links(group)) {
    if (!link.setting.empty()) continue;
    const QString title = tr("Calls from %1 to %2").arg(qt(link.from), qt(link.to));
    connect(menu.addAction(withoutMnemonic(title) + tr("…")), &QAction::triggered, this,
            [this, title, link] { askForSettings(title, builder().callForm(link)); });
  }
}

void BuildMenus::askForSettings(const QString& title, const SystemBuilder::Form& form) {
  // Some changes are valid only together with one in another group, so the user may insist.
  const auto apply = [this, form, refused = std::string()](const std::vector<SettingChange>& changes) mutable {
    const SystemBuilder system = builder();
    const EditedText edited = system.withSettings(form, changes);
    if (!edited) return edited.error();
    if (const std::string error = system.newError(*edited);
        !error.empty() && std::exchange(refused, *edited) != *edited)
      return error + "\n" + tr("Choose OK again to apply the change anyway.").toStdString();
    take(edited);
    return std::string();
  };
  (new SettingsDialog(editor_, title, form.fields, apply))->open();
}

void BuildMenus::fillRemove(QMenu& menu) {
  const SystemBuilder system = builder();
  for (const std::string& group : system.groups()) addRemovals(menu, system, group);
  explainIfEmpty(menu, tr("There is no group"));
}

void BuildMenus::addRemovals(QMenu& menu, const SystemBuilder& system, const std::string& group) {
  connect(menu.addAction(tr("Remove %1").arg(menuText(group))), &QAction::triggered, this,
          [this, group] { take(builder().withoutGroup(group)); });
  for (const GroupLink& link : system.links(group))
    connect(menu.addAction(tr("Disconnect %1").arg(linkText(link))), &QAction::triggered, this,
            [this, link] { take(builder().withoutLink(link)); });
}

void BuildMenus::fillGroup(QMenu& menu, const std::string& group) {
  const SystemBuilder system = builder();
  if (std::ranges::count(system.groups(), group) == 0)
    return explainIfEmpty(menu, tr("The text no longer has this group"));
  addForms(menu, system, group);
  addLinks(*menu.addMenu(tr("Connect")), group);
  menu.addSeparator();
  addRemovals(menu, system, group);
}

}  // namespace orrery::gui
