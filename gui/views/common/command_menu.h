// Admin commands in menus. A chosen command starts a branch of the run at the moment shown.
#pragma once

#include <optional>
#include <vector>

#include <QObject>
#include <QPoint>

#include "view/picture.h"

class QMenu;
class QWidget;

namespace orrery {
struct Scenario;
}

namespace orrery::view {
struct AdminCommand;
class Marks;
}  // namespace orrery::view

namespace orrery::gui {

class RunSession;

// Adds the commands that concern the subject, and those that end the faults on its node. False if there are none, as
// in a comparison, where no branch can start.
bool addCommands(QMenu& menu, RunSession& session, const picture::Subject& subject);
// The same in a menu of their own, at a position on the screen.
bool popUpCommands(QWidget& parent, RunSession& session, const picture::Subject& subject, QPoint where);

// Shows the menu, which deletes itself when it closes. Return triggers the first enabled action.
void popUpMenu(QMenu* menu, QPoint where);
// Begins a section. A style sheet hides the text of QMenu::addSection().
void addHeading(QMenu& menu, const QString& text);

// Makes the commands of a session available. It is a child of the session.
class CommandMenus final : public QObject {
  Q_OBJECT
 public:
  // `scenario` is null if this version cannot read the run's. Dialogs belong to `room`.
  CommandMenus(RunSession& session, const Scenario* scenario, const view::Marks& marks, QWidget& room);

  bool addFor(QMenu& menu, const picture::Subject& subject);
  // For the active faults that hit all of these nodes.
  bool addEndings(QMenu& menu, const std::vector<NodeId>& nodes);
  // Every active fault, and a submenu for each group, hidden ones too.
  void addAll(QMenu& menu);

 signals:
  // `overrides` replace those of the run.
  void wanted(const QStringList& overrides, const QString& name, orrery::Instant at);

 private:
  void add(QMenu& menu, const std::vector<view::AdminCommand>& commands);
  void choose(const view::AdminCommand& command, Instant at);
  // Returns why the command is invalid, or an empty text.
  std::string issue(const view::AdminCommand& command, Instant at);

  RunSession& session_;
  const Scenario* scenario_;
  const view::Marks& marks_;
  QWidget& room_;
};

}  // namespace orrery::gui
