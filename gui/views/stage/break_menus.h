// Break it: what can be done to a node, to a link, or along a line drawn over the stage, in a card or menu there.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include <QObject>
#include <QPoint>
#include <QPointer>

#include "engine/faults/fault.h"
#include "view/actions/breaks.h"
#include "view/picture.h"
#include "views/stage/action_card.h"

class QAction;
class QLabel;
class QMenu;
class QWidget;

namespace orrery::gui {

class CommandMenus;
class RunSession;
class Stage;

class BreakMenus final : public QObject {
  Q_OBJECT
 public:
  // The first three must outlive this. The actions are `room`'s.
  BreakMenus(RunSession& session, Stage& stage, CommandMenus& commands, QWidget& room);

  // Offers the nodes, a partition and the admin commands.
  void fillFaultMenu(QMenu& menu);
  // Opens the selected node's card, or else that menu.
  QAction* breakNode() const { return breakNode_; }
  // While it is checked, the mouse draws a line over the stage.
  QAction* cut() const { return cut_; }

  // A menu of all admin commands and active faults.
  QAction* operate() const { return operate_; }

 signals:
  // To be done at the moment shown, which is `at`.
  void wanted(const orrery::view::Break& what, orrery::Instant at);
  // The settings of the node's group, or of the link between two nodes' groups.
  void editWanted(const orrery::picture::Subject& subject);

 private:
  void openAtSelection();
  void setCutting(bool isOn);
  void openCard(const picture::Subject& subject, const QRectF& beside, bool takesFocus);
  void offerDurationsFor(const std::vector<std::string>& targets);
  void fillForNode(ActionCard& card, const picture::Subject& subject);
  void fillForLink(ActionCard& card, const picture::Subject& link);
  // The first `common` ones get a button. Returns the menu with the others.
  QMenu& addFaults(ActionCard& card, const std::vector<view::Break>& all, qsizetype common);
  QAction* makeDurationChooser(ActionCard& card);
  void addLastRow(ActionCard& card, const std::vector<NodeId>& nodes);
  void openForLine(const view::Divider& line, QPoint where);
  void add(QMenu& menu, const std::vector<view::Break>& all);
  void addLinks(QMenu& menu, NodeId node);
  // Offers every fault that takes the same kind of target as `likeVerb`.
  void addOthers(QMenu& menu, std::string_view likeVerb, const std::string& target);
  void askFault(const FaultVerb& verb, const std::string& target);
  std::string nameOf(NodeId node) const;
  Instant now() const;

  RunSession& session_;
  Stage& stage_;
  CommandMenus& commands_;
  QWidget& room_;
  QAction* breakNode_ = nullptr;
  QAction* cut_ = nullptr;
  QAction* operate_ = nullptr;
  QLabel* cutHint_;
  QPointer<ActionCard> card_;
  Duration usual_;                    // of a fault on the subject of the card
  std::optional<Duration> duration_;  // of the next fault; nothing: until the run ends
};

}  // namespace orrery::gui
