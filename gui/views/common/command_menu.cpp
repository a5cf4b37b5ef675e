#include "views/common/command_menu.h"

#include <QMenu>

#include "models/qt_text.h"
#include "presenters/run_session.h"
#include "view/actions/action_time.h"
#include "view/actions/admin_commands.h"
#include "view/actions/breaks.h"
#include "views/common/look.h"
#include "views/common/settings_dialog.h"

namespace orrery::gui {

bool addCommands(QMenu& menu, RunSession& session, const picture::Subject& subject) {
  auto* menus = session.findChild<CommandMenus*>();
  if (menus == nullptr) return false;
  const bool hasEndings = subject.node != kNoNode && menus->addEndings(menu, {subject.node});
  return menus->addFor(menu, subject) || hasEndings;
}

bool popUpCommands(QWidget& parent, RunSession& session, const picture::Subject& subject, QPoint where) {
  auto menu = std::make_unique<QMenu>(&parent);
  if (!addCommands(*menu, session, subject)) return false;
  popUpMenu(menu.release(), where);
  return true;
}

void addHeading(QMenu& menu, const QString& text) {
  if (!menu.isEmpty()) menu.addSeparator();
  QAction* heading = menu.addAction(withoutMnemonic(text));
  heading->setFont(Look::instance().heading(12));
  heading->setEnabled(false);
}

void popUpMenu(QMenu* menu, QPoint where) {
  menu->setAttribute(Qt::WA_DeleteOnClose);
  menu->popup(where);
  for (QAction* action : menu->actions()) {
    if (action->isSeparator() || !action->isEnabled()) continue;
    // Making a submenu's action active would open the submenu.
    if (action->menu() == nullptr) menu->setActiveAction(action);
    break;
  }
}

CommandMenus::CommandMenus(RunSession& session, const Scenario* scenario, const view::Marks& marks, QWidget& room)
    : QObject(&session), session_(session), scenario_(scenario), marks_(marks), room_(room) {}

bool CommandMenus::addFor(QMenu& menu, const picture::Subject& subject) try {
  if (scenario_ == nullptr) return false;
  // Before the first event no node runs that could receive a command.
  if (session_.event() == RecordId{}) session_.seek(Instant::start());
  const auto commands = view::commandsFor({*scenario_, session_.file(), session_.frame(), marks_}, subject);
  add(menu, commands);
  return !commands.empty();
} catch (const SqliteError& error) {
  session_.fail(error);
  return false;
}

bool CommandMenus::addEndings(QMenu& menu, const std::vector<NodeId>& nodes) {
  if (scenario_ == nullptr) return false;
  const auto commands = view::commandsToEndFaults({*scenario_, session_.file(), session_.frame(), marks_}, nodes);
  add(menu, commands);
  return !commands.empty();
}

void CommandMenus::addAll(QMenu& menu) {
  if (scenario_ == nullptr) return;
  if (addEndings(menu, {})) menu.addSeparator();
  for (const Group& group : scenario_->groups) {
    QMenu* ofGroup = menu.addMenu(qt(group.name));
    if (!addFor(*ofGroup, {.name = group.name})) delete ofGroup;
  }
  if (menu.isEmpty()) menu.addAction(tr("No admin command applies, and no fault is active"))->setEnabled(false);
}

void CommandMenus::add(QMenu& menu, const std::vector<view::AdminCommand>& commands) {
  const Instant at = view::breakTime(session_.file(), session_.frame());
  QMenu* below = nullptr;
  for (const view::AdminCommand& command : commands) {
    const QString heading = withoutMnemonic(qt(command.heading));
    if (!heading.isEmpty() && (below == nullptr || below->title() != heading)) below = menu.addMenu(heading);
    const QString label = withoutMnemonic(qt(command.label)) + (command.asks.empty() ? QString() : tr("…"));
    QAction* action = (heading.isEmpty() ? menu : *below).addAction(label);
    connect(action, &QAction::triggered, this, [this, command, at] { choose(command, at); });
  }
}

void CommandMenus::choose(const view::AdminCommand& command, Instant at) {
  if (command.asks.empty() && issue(command, at).empty()) return;
  auto* dialog = new SettingsDialog(room_, qt(command.label), command.asks, [this, command, at](const auto& answers) {
    return issue(command.answered(answers), at);
  });
  dialog->open();
  // There is nothing to ask: the dialog only shows the error.
  if (command.asks.empty()) dialog->accept();
}

std::string CommandMenus::issue(const view::AdminCommand& command, Instant at) {
  const auto overrides = view::overridesOfAction(session_.file(), command.settings, command.faults, at);
  std::string error = view::errorOfOverrides(session_.file(), overrides);
  if (!error.empty()) return error;
  QStringList set;
  for (const std::string& one : overrides) set << qt(one);
  const QString label = qt(command.label);
  emit wanted(set, label.left(1).toLower() + label.mid(1), at);
  return {};
}

}  // namespace orrery::gui
