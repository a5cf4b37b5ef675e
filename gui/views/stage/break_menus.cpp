#include "views/stage/break_menus.h"

#include <set>

#include <QActionGroup>
#include <QBoxLayout>
#include <QKeySequence>
#include <QLabel>
#include <QMenu>

#include "base/core/value_text.h"
#include "models/qt_text.h"
#include "patterns/registry.h"
#include "presenters/playback.h"
#include "presenters/run_session.h"
#include "run/fault_names.h"
#include "screens/words.h"
#include "view/actions/action_time.h"
#include "view/actions/admin_commands.h"
#include "view/run_scenario.h"
#include "views/common/actions.h"
#include "views/common/command_menu.h"
#include "views/common/look.h"
#include "views/common/settings_dialog.h"
#include "views/stage/stage.h"

namespace orrery::gui {

BreakMenus::BreakMenus(RunSession& session, Stage& stage, CommandMenus& commands, QWidget& room)
    : QObject(&room),
      session_(session),
      stage_(stage),
      commands_(commands),
      room_(room),
      cutHint_(new QLabel(tr("Drag a line between the nodes that are to be cut off from each other. Escape cancels."),
                          &stage)),
      duration_(usual_) {
  operate_ = makeAction(room, tr("Admin command"), tr("Give an admin command or end a fault at the current time"),
                        {QKeySequence(Qt::Key_A)}, [this] {
                          auto* menu = new QMenu(&room_);
                          commands_.addAll(*menu);
                          popUpMenu(menu, stage_.mapToGlobal(QPoint(24, stage_.height() - menu->sizeHint().height())));
                        });
  breakNode_ = makeAction(room, tr("Add a fault"), qt(screens::word("faultTip")), {QKeySequence(Qt::Key_X)},
                          [this] { openAtSelection(); });
  cut_ = makeAction(room, tr("Partition"), tr("Create a network partition by drawing a line between the nodes"),
                    {QKeySequence(Qt::Key_C)}, [this] { setCutting(cut_->isChecked()); });
  cut_->setCheckable(true);
  cutHint_->setObjectName(QStringLiteral("mode"));
  cutHint_->setWordWrap(true);
  cutHint_->setAttribute(Qt::WA_TransparentForMouseEvents);
  cutHint_->hide();
  (new QVBoxLayout(&stage))->addWidget(cutHint_, 0, Qt::AlignTop);
  stage.layout()->setSizeConstraint(QLayout::SetNoConstraint);
  stage.layout()->setContentsMargins(24, 0, 24, 0);
  connect(&stage, &Stage::cardWanted, this, &BreakMenus::openCard);
  connect(&stage, &Stage::lineDrawn, this, [this](const view::Divider& line, QPoint where) {
    setCutting(false);
    openForLine(line, where);
  });
}

std::string BreakMenus::nameOf(NodeId node) const { return std::string(session_.file().node_name(node)); }
Instant BreakMenus::now() const { return view::breakTime(session_.file(), session_.frame()); }

// The user's choice stays for as long as the choices do.
void BreakMenus::offerDurationsFor(const std::vector<std::string>& targets) {
  const Duration usual = view::usualDuration(session_.file(), targets);
  if (std::exchange(usual_, usual) != usual && duration_) duration_ = usual;
}

void BreakMenus::setCutting(bool isOn) {
  cut_->setChecked(isOn);
  cutHint_->setVisible(isOn);
  stage_.setCutting(isOn);
}

void BreakMenus::openAtSelection() {
  if (stage_.actOnSelection()) return;
  auto* menu = new QMenu(&room_);
  fillFaultMenu(*menu);
  popUpMenu(menu, stage_.mapToGlobal(QPoint(stage_.width() / 2, 0)));
}

void BreakMenus::fillFaultMenu(QMenu& menu) {
  // A large group offers its first nodes.
  constexpr qsizetype kNodesMax = 20;
  addHeading(menu, tr("Choose a node, or click its card"));
  const auto& nodes = session_.file().info().nodes;
  QMenu* list = &menu;
  for (std::uint32_t i = 0; i < nodes.size(); ++i) {
    if (std::ssize(nodes) > kNodesMax && list->title() != qt(nodes[i].group)) list = menu.addMenu(qt(nodes[i].group));
    if (list->actions().size() > kNodesMax) continue;
    list->addAction(qt(nodes[i].name), this, [this, i] {
      session_.selectNode(NodeId{i});
      stage_.actOnSelection();
    });
  }
  menu.addSeparator();
  menu.addAction(cut_);
  commands_.addAll(*menu.addMenu(operate_->text()));
}

// The card is about one moment, so it pauses playback and closes when the moment changes.
void BreakMenus::openCard(const picture::Subject& subject, const QRectF& beside, bool takesFocus) try {
  if (card_ != nullptr) card_->close();
  // An action follows all events of its instant. Slow motion can stand among them, and before the first no node runs.
  const bool completesInstant = stage_.playback().isPlaying() || session_.event() == RecordId{};
  stage_.playback().pause();
  if (completesInstant) session_.seek(session_.time());
  if (stage_.content().nodes.empty()) return;
  auto* card = new ActionCard(room_, stage_);
  card_ = card;
  subject.peer == kNoNode ? fillForNode(*card, subject) : fillForLink(*card, subject);
  connect(&session_, &RunSession::moved, card, [this, card, at = session_.time(), event = session_.event()] {
    if (session_.time() != at || session_.event() != event) card->close();
  });
  connect(&session_, &RunSession::selectionChanged, card, &QWidget::close);
  connect(&stage_, &Stage::diagramChanged, card, &QWidget::close);
  connect(this, &BreakMenus::wanted, card, &QWidget::close);
  connect(&commands_, &CommandMenus::wanted, card, &QWidget::close);
  card->showBeside(beside, takesFocus);
} catch (const SqliteError& error) {
  session_.fail(error);
}

void BreakMenus::fillForNode(ActionCard& card, const picture::Subject& subject) {
  const NodeId node = subject.node;
  offerDurationsFor({nameOf(node)});
  QAction* why = nullptr;
  if (const auto change = view::latestChangeOf(node, stage_.marks(), session_.frame())) {
    why = card.addAction(tr("&Why?"), this, [this, change] { session_.askWhy(change); });
    why->setToolTip(tr("Show the causes of this node's latest change"));
  }
  card.addTitle(qt(nameOf(node)), why);
  const scene::Card& shown = stage_.content().nodes[index(node)];
  const QString state = shown.state.text.empty() ? tr("running") : qt(shown.state.text);
  card.addLine(capitalised(state), Look::instance().ink());
  QStringList details;
  for (const scene::Part& part : shown.parts)
    if (part.label.text.find(' ') != std::string::npos) details << qt(part.label.text);
  card.addLine(details.join(QStringLiteral(" · ")), Look::instance().quietInk());
  for (const view::FaultSpan* fault : stage_.marks().inForce(session_.event()))
    if (std::ranges::count(fault->hit, node) > 0)
      card.addLine(tr("Since %1: %2").arg(qt(to_text(fault->from)), qt(fault->text)), Look::instance().of(Tone::fault));

  QMenu& more = addFaults(card, view::breaksOf(session_.file(), session_.frame(), node), 4);
  addLinks(more, node);
  addOthers(more, "crash", nameOf(node));

  // Those of the chunk or route that was clicked, or else the node's.
  constexpr qsizetype kCommandRows = 3;
  auto* commands = new QMenu(tr("More commands"), &card);
  if (!commands_.addFor(*commands, subject)) commands_.addFor(*commands, {.node = node});
  QList<QAction*> rows = commands->actions();
  if (rows.size() > kCommandRows) rows = rows.first(kCommandRows - 1) << commands->menuAction();
  for (QAction* command : rows) {
    commands->removeAction(command);
    card.addRow({command}, ActionCard::Style::outlined);
  }
  addLastRow(card, {node});
}

void BreakMenus::fillForLink(ActionCard& card, const picture::Subject& link) {
  const auto [from, to] = view::endsOf(session_.file(), link);
  offerDurationsFor({from, to});
  card.addTitle(tr("%1 ↔ %2").arg(qt(from), qt(to)), nullptr);
  const auto shapes = stage_.shapes();
  if (const auto line = std::ranges::find(shapes, link, &picture::Shape::subject); line != shapes.end())
    card.addLine(qt(line->tip), Look::instance().ink());
  addOthers(addFaults(card, view::breaksOfLink(from, to), 3), "partition", from + " <-> " + to);
  addLastRow(card, {link.node, link.peer});
}

QMenu& BreakMenus::addFaults(ActionCard& card, const std::vector<view::Break>& all, qsizetype common) {
  auto* more = new QMenu(tr("More faults"), &card);
  add(*more, all);
  card.addActions(more->actions());
  const QList<QAction*> buttons = more->actions().mid(0, common);
  for (QAction* action : buttons) more->removeAction(action);
  card.addRow(buttons, ActionCard::Style::outlined);
  card.addRow({makeDurationChooser(card), more->menuAction()}, ActionCard::Style::plain);
  return *more;
}

QAction* BreakMenus::makeDurationChooser(ActionCard& card) {
  auto* menu = new QMenu(&card);
  auto* choices = new QActionGroup(menu);
  for (const std::optional<Duration>& length : view::durationsAround(usual_)) {
    const QString text = qt(view::lastingText(length));
    QAction* choice = choices->addAction(menu->addAction(text, this, [this, menu, length, text] {
      duration_ = length;
      menu->setTitle(text);
    }));
    choice->setCheckable(true);
    if (length == duration_) choice->trigger();
  }
  return menu->menuAction();
}

void BreakMenus::addLastRow(ActionCard& card, const std::vector<NodeId>& nodes) {
  QList<QAction*> row;
  if (auto* endings = new QMenu(tr("End a fault"), &card); commands_.addEndings(*endings, nodes)) {
    endings->actions().front()->setIconText(tr("End the fault"));
    row << (endings->actions().size() == 1 ? endings->actions().front() : endings->menuAction());
  }
  const bool offersDiagram = nodes.size() == 1 && !stage_.diagrams().isShown();
  if (const std::string id = offersDiagram ? stage_.diagrams().idFor(nodes.front()) : DiagramPane::kNone;
      id != DiagramPane::kNone)
    row << card.addAction(tr("Diagram"), this, [this, id] { stage_.showDiagram(id); });
  const picture::Subject subject{.node = nodes.front(), .peer = nodes.size() > 1 ? nodes.back() : kNoNode};
  row << card.addAction(tr("Se&ttings"), this, [this, subject] { emit editWanted(subject); });
  card.addRow(row, ActionCard::Style::filled);
}

void BreakMenus::openForLine(const view::Divider& line, QPoint where) {
  const view::LayoutInput system = view::layoutInputOf(session_.file());
  std::vector<std::optional<view::Vec2>> places(system.nodes.size());
  for (std::uint32_t node = 0; node < places.size(); ++node)
    if (const auto place = stage_.placeOf(NodeId{node})) places[node] = {place->center().x(), place->center().y()};
  auto* menu = new QMenu(&room_);
  if (const auto sides = view::sidesOfLine(system, places, line)) {
    std::vector<std::string> both = sides->left;
    both.insert(both.end(), sides->right.begin(), sides->right.end());
    add(*menu, view::breaksOfCut(*sides, view::usualDuration(session_.file(), both)));
  } else {
    menu->addAction(tr("All nodes are on one side of the line"))->setEnabled(false);
  }
  // What is asked about stays to be seen until it is answered or left.
  connect(menu, &QMenu::aboutToHide, &stage_, &Stage::forgetLine);
  popUpMenu(menu, where);
}

// The links of a node for those who have no mouse.
void BreakMenus::addLinks(QMenu& menu, NodeId node) {
  const auto& nodes = session_.file().info().nodes;
  const std::string& group = nodes[index(node)].group;
  std::set<std::string> linked;
  for (const run_file::Link& link : session_.file().links())
    if (link.from == group || link.to == group) linked.insert(link.from == group ? link.to : link.from);
  std::vector<std::string> others;
  for (const RunInfo::NodeInfo& other : nodes)
    if (linked.contains(other.group) && other.name != nameOf(node)) others.push_back(other.name);
  constexpr std::size_t kMost = 20;
  if (others.size() > kMost) {
    linked.erase(group);
    others.assign(linked.begin(), linked.end());
  }
  if (others.empty()) return;
  QMenu* links = menu.addMenu(tr("&Link to"));
  for (const std::string& other : others) add(*links->addMenu(qt(other)), view::breaksOfLink(nameOf(node), other));
}

void BreakMenus::addOthers(QMenu& menu, std::string_view likeVerb, const std::string& target) {
  menu.addSeparator();
  card_->addAction(menu.addAction(tr("&Other fault…"), this, [this, target, like = find_fault_verb(likeVerb)] {
    auto* verbs = new QMenu(&room_);
    // By the first verb of each section, in the order of their declaration.
    const QMap<QString, QString> headings{{"crash", tr("Stop or start %1")},
                                          {"pause", tr("Degrade %1")},
                                          {"skew", tr("Clock of %1")},
                                          {"isolate", tr("Network of %1")},
                                          {"partition", tr("Link %1")}};
    for (const FaultVerb& verb : fault_verbs()) {
      if (verb.target != like->target || is_admin_command(verb) || verb.needs_supervisor) continue;
      if (const QString name = qt(verb.name.text()); headings.contains(name))
        addHeading(*verbs, headings[name].arg(qt(target)));
      verbs->addAction(capitalised(qt(noun_of(verb))) + tr("…"), this,
                       [this, &verb, target] { askFault(verb, target); });
    }
    const int top = std::max(0, (room_.height() - verbs->sizeHint().height()) / 2);
    popUpMenu(verbs, room_.mapToGlobal(QPoint(card_ != nullptr ? card_->x() : stage_.x(), top)));
  }));
}

void BreakMenus::askFault(const FaultVerb& verb, const std::string& target) {
  std::vector<editing::SettingField> fields{editing::fieldOf({verb.name.text(), ParameterType::text, "", "", verb.help})};
  fields.back().label = "Target";
  fields.back().value = target;
  for (const Parameter& option : *verb.options) fields.push_back(editing::fieldOf(option));
  if (verb.lasting) {
    fields.push_back(editing::fieldOf({"for", ParameterType::duration, "", "", "If empty, the fault lasts until the run ends"}));
    fields.back().label = "Duration";
    if (duration_) fields.back().value = duration_text(*duration_);
  }
  const auto inject = [this, fields, at = now()](const std::vector<editing::SettingChange>& changes) {
    std::string fault;
    for (const editing::SettingField& field : fields) {
      const auto change = std::ranges::find(changes, field.path, &editing::SettingChange::path);
      const std::string& value = change != changes.end() ? change->yaml : field.value;
      if (!value.empty()) fault += (fault.empty() ? "" : ", ") + field.path + ": " + value;
    }
    std::string error = view::errorOfOverrides(session_.file(), view::overridesWith(session_.file(), {}, {fault}, at));
    if (error.empty()) emit wanted({{}, fault, {fault}}, at);
    return error;
  };
  const QString title = tr("%1 at %2").arg(capitalised(qt(noun_of(verb))), qt(to_text(now())));
  (new SettingsDialog(room_, title, fields, inject))->open();
}

void BreakMenus::add(QMenu& menu, const std::vector<view::Break>& all) {
  for (const view::Break& one : all) {
    QAction* action = menu.addAction(qt(one.title));
    action->setToolTip(qt(one.faults.front()));
    connect(action, &QAction::triggered, this,
            [this, one, at = now()] { emit wanted(view::lastingFor(one, duration_), at); });
  }
}

}  // namespace orrery::gui
