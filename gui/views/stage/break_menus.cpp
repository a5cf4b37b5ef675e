#include "views/stage/break_menus.h"

#include <QInputDialog>
#include <QKeySequence>
#include <QMenu>

#include "core/value_text.h"
#include "faults/fault_example.h"
#include "models/qt_text.h"
#include "patterns/registry.h"
#include "presenters/run_session.h"
#include "views/common/actions.h"
#include "views/stage/stage.h"

namespace orrery::gui {

BreakMenus::BreakMenus(RunSession& session, Stage& stage, QWidget& room)
    : QObject(&room), session_(session), stage_(stage), room_(room) {
  breakNode_ =
      makeAction(room, tr("Inject fault"), tr("Crash, pause, slow or isolate the selected node at the current time"),
                 {QKeySequence(Qt::Key_X)}, [this] { openAtSelection(); });
  cut_ = makeAction(room, tr("Cut links"), tr("Create a network partition by drawing a line across links"),
                    {QKeySequence(Qt::Key_C)}, [this] { stage_.setCutting(cut_->isChecked()); });
  cut_->setCheckable(true);
  connect(&stage, &Stage::nodeMenuWanted, this, &BreakMenus::openForNode);
  connect(&stage, &Stage::linkMenuWanted, this, &BreakMenus::openForLink);
  connect(&stage, &Stage::lineDrawn, this, [this](const QLineF& line, QPoint where) {
    cut_->setChecked(false);
    stage_.setCutting(false);
    openForLine(line, where);
  });
}

// Of a crowd that is one shape its group.
std::string BreakMenus::nameOf(NodeId node) const {
  return stage_.scene().pixelsOf(node) ? stage_.scene().nameOf(node) : std::string(session_.file().node_name(node));
}
Instant BreakMenus::now() const { return breakTime(session_.file(), session_.frame()); }
Duration BreakMenus::lasts() const { return whileOf(session_.file().info().end.since_start()); }

void BreakMenus::openAtSelection() {
  auto node = session_.selectedNode();
  // Nothing selected means the node that the event shown is about.
  if (!node)
    if (const auto shown = session_.file().event(session_.event())) node = shown->record.node;
  if (!node || !stage_.scene().pixelsOf(*node)) {
    stage_.selectNeighbour(1);
    node = session_.selectedNode();
  }
  if (!node) return;
  const QPointF at = stage_.scene().pixelsOf(*node).value_or(QRectF(stage_.rect()).center());
  openForNode(*node, stage_.mapToGlobal(at.toPoint()));
}

void BreakMenus::openForNode(NodeId node, QPoint where) {
  session_.selectNode(node);
  auto* menu = new QMenu(&room_);
  menu->addSection(
      tr("%1, at %2").arg(QString::fromStdString(nameOf(node)), QString::fromStdString(to_text(session_.time()))));
  add(*menu, breaksOf(session_.file(), session_.frame(), node, lasts()));
  addLinks(*menu, node);
  addFreely(*menu, QString::fromStdString("crash: " + nameOf(node)));
  open(menu, where);
}

void BreakMenus::openForLink(NodeId from, NodeId to, QPoint where) {
  auto* menu = new QMenu(&room_);
  menu->addSection(tr("%1 ↔ %2, at %3")
                       .arg(QString::fromStdString(nameOf(from)), QString::fromStdString(nameOf(to)),
                            QString::fromStdString(to_text(session_.time()))));
  add(*menu, breaksOfLink(nameOf(from), nameOf(to), lasts()));
  addFreely(*menu, QString::fromStdString("partition: " + nameOf(from) + " <-> " + nameOf(to)));
  open(menu, where);
}

void BreakMenus::openForLine(const QLineF& line, QPoint where) {
  std::vector<std::string> names;
  for (const NodeId node : stage_.scene().shown()) names.push_back(nameOf(node));
  const std::vector<Sides> cut = crossed(stage_.scene().layout(), names, line);
  auto* menu = new QMenu(&room_);
  if (cut.empty())
    menu->addAction(tr("The line crosses no link"))->setEnabled(false);
  else
    add(*menu, breaksOfCut(cut, lasts()));
  // What is asked about stays to be seen until it is answered or left.
  connect(menu, &QMenu::aboutToHide, &stage_, &Stage::forgetLine);
  open(menu, where);
}

// The links of a node for those who have no mouse.
void BreakMenus::addLinks(QMenu& menu, NodeId node) {
  const StageScene& scene = stage_.scene();
  std::vector<NodeId> others;
  for (const StageLayout::Edge& edge : scene.layout().edges) {
    const NodeId from = scene.shown()[edge.from], to = scene.shown()[edge.to];
    if (from == node) others.push_back(to);
    if (to == node) others.push_back(from);
  }
  constexpr std::size_t kMost = 20;
  if (others.empty() || others.size() > kMost) return;
  QMenu* links = menu.addMenu(tr("&Link to"));
  for (const NodeId other : others)
    add(*links->addMenu(QString::fromStdString(nameOf(other))), breaksOfLink(nameOf(node), nameOf(other), lasts()));
}

// Any fault of the language, as it stands in a scenario file.
void BreakMenus::addFreely(QMenu& menu, const QString& suggestion) {
  menu.addSeparator();
  connect(menu.addAction(tr("&Other fault…")), &QAction::triggered, this, [this, suggestion, at = now()] {
    // Every verb for the same nodes or link, to be chosen and changed.
    const QString whom = suggestion.section(QStringLiteral(": "), 1);
    const FaultVerb* suggested = find_fault_verb(suggestion.section(QLatin1Char(':'), 0, 0).toStdString());
    const QString lasting = QStringLiteral(", for: ") + QString::fromStdString(duration_text(lasts()));
    QStringList all{suggestion + lasting};
    for (const FaultVerb& verb : fault_verbs())
      if (suggested != nullptr && &verb != suggested && verb.target == suggested->target)
        all << qt(verb.name.text()) + QStringLiteral(": ") + whom + qt(example_options(verb)) +
                   (verb.lasting ? lasting : QString());
    bool isWanted = false;
    const QString text =
        QInputDialog::getItem(&room_, tr("Inject a fault at %1").arg(QString::fromStdString(to_text(at))),
                              tr("Fault type, target and options"), all, 0, true, &isWanted);
    if (isWanted && !text.trimmed().isEmpty()) emit wanted({text, text, {text.toStdString()}}, at);
  });
}

void BreakMenus::add(QMenu& menu, const std::vector<Break>& all) {
  for (const Break& one : all) {
    QAction* action = menu.addAction(one.title);
    connect(action, &QAction::triggered, this, [this, one, at = now()] { emit wanted(one, at); });
  }
}

void BreakMenus::open(QMenu* menu, QPoint where) {
  menu->setAttribute(Qt::WA_DeleteOnClose);
  menu->popup(where);
  // So that Return does the first of them.
  for (QAction* action : menu->actions()) {
    if (action->isSeparator() || !action->isEnabled()) continue;
    menu->setActiveAction(action);
    break;
  }
}

}  // namespace orrery::gui
