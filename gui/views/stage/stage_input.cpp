// What the mouse and the keyboard do on the stage.
#include <algorithm>
#include <cmath>

#include <QMouseEvent>
#include <QToolTip>

#include "models/qt_text.h"
#include "presenters/run_session.h"
#include "views/common/command_menu.h"
#include "views/stage/stage.h"

namespace orrery::gui {

namespace {

bool isGroupHandle(const picture::Subject& subject) {
  return subject.type == "folded-group" || subject.type == "open-group";
}

}  // namespace

const StageButton* Stage::buttonAt(QPointF position) const {
  const auto found =
      std::ranges::find_if(buttons_, [&](const StageButton& one) { return one.area.contains(position); });
  return found == buttons_.end() ? nullptr : &*found;
}

std::optional<picture::Shape> Stage::shapeUnder(QPointF position, bool mustAct) {
  if (isOnChart(position)) return followed_->shapeUnder(position);
  const picture::Shape* shape = nullptr;
  guarded([&] {
    const std::span<const picture::Shape> all = shapes();
    shape = shapeAt(all, mapping(), position);
    while (mustAct && shape != nullptr && !shape->event && shape->subject == picture::Subject{})
      shape = shapeAt({all.data(), shape}, mapping(), position);
  });
  return shape == nullptr ? std::nullopt : std::optional(*shape);
}

void Stage::select(const picture::Shape& shape) {
  // A view that follows the selection may seek, which replaces the diagram's shapes.
  const picture::Subject subject = shape.subject;
  const std::optional<RecordId> event = shape.event;
  if (subject != picture::Subject{} && !event) diagrams_.setFocus(subject);
  if (subject.node != kNoNode)
    session_.selectNode(subject.peer == kNoNode ? std::optional(subject.node) : std::nullopt);
  session_.selectEvent(event);
  update();
}

void Stage::selectNeighbour(int step) {
  diagrams_.setFocus(std::nullopt);
  const auto count = std::ssize(session_.file().info().nodes);
  const auto selected = session_.selectedNode();
  const auto before = selected ? placeOf(*selected) : std::nullopt;
  std::ptrdiff_t at = step > 0 ? -1 : 0;
  if (selected) at = index(*selected);
  for (std::ptrdiff_t tried = 0; tried < count; ++tried) {
    at = (at + step + count) % count;
    const NodeId node{static_cast<std::uint32_t>(at)};
    if (const auto place = placeOf(node); !place || place == before) continue;
    guarded([&] { pane_.reveal(node); });
    return session_.selectNode(node);
  }
}

bool Stage::moveInDiagram(int step) {
  const picture::Shape* shape = nullptr;
  guarded([&] { shape = diagrams_.moveFocus(step) ? diagrams_.focused() : nullptr; });
  if (shape == nullptr) return false;
  select(*shape);
  return true;
}

bool Stage::setGroupOpen(const std::string& group, bool isOpen) {
  bool isDone = false;
  guarded([&] { isDone = pane_.setOpen(group, isOpen); });
  if (isDone) emit diagramChanged();
  update();
  return isDone;
}

void Stage::actOn(const picture::Subject& subject, QPointF position, bool takesFocus) {
  if (subject == picture::Subject{}) return;
  if (subject.node == kNoNode) {
    popUpCommands(*this, session_, subject, mapToGlobal(position.toPoint()));
    return;
  }
  const QRectF point(position, position);
  const QRectF card = diagrams_.isShown() ? point : placeOf(subject.node).value_or(point);
  emit cardWanted(isGroupHandle(subject) ? picture::Subject{.node = subject.node} : subject,
                  card.contains(position) ? card : point, takesFocus);
}

bool Stage::actOnSelection() {
  picture::Subject subject{.node = session_.selectedNode().value_or(kNoNode)};
  QRectF area = placeOf(subject.node).value_or(QRectF(rect()));
  guarded([&] {
    const picture::Shape* shape = diagrams_.focused();
    if (shape == nullptr) return;
    subject = shape->subject;
    area = diagrams_.pixelsOf(*shape);
  });
  actOn(subject, area.center(), true);
  return subject != picture::Subject{};
}

void Stage::click(QPointF position) {
  diagrams_.setFocus(std::nullopt);
  const auto shape = shapeUnder(position, true);
  if (!shape) {
    session_.selectNode(std::nullopt);
    session_.selectEvent(std::nullopt);
    return update();
  }
  const picture::Subject& subject = shape->subject;
  if (isGroupHandle(subject) && setGroupOpen(subject.name, subject.type == "folded-group")) return;
  select(*shape);
  if (shape->event && isOnChart(position)) session_.seekEvent(*shape->event);
  if (!shape->event) actOn(subject, position, false);
}

void Stage::dropCard() {
  const QPointF way = std::exchange(draggedBy_, {});
  CardPlaces all = places();
  guarded([&] { all[dragged_] = placeAt(pane_.groupAreas()[dragged_].center() + way); });
  pane_.setPlaces(all);
  update();
  emit cardMoved(dragged_, all);
}

void Stage::mousePressEvent(QMouseEvent* event) {
  if (event->button() != Qt::LeftButton) return;
  const QPointF at = event->position();
  if (const StageButton* button = buttonAt(at)) {
    // Pressing it replaces the buttons.
    const std::function<void()> press = button->press;
    return press();
  }
  hasMoved_ = false;
  grabbed_ = at;
  dragged_.clear();
  // In a magnified scene, cards may leave no background to pan by.
  if (showsScene() && !isOnChart(at) && zoom() < 1.01)
    guarded([&] {
      for (const auto& [group, area] : pane_.groupAreas())
        if (area.contains(at)) dragged_ = group;
    });
  if (isCutting_) line_ = {{at.x(), at.y()}, {at.x(), at.y()}};
}

void Stage::mouseMoveEvent(QMouseEvent* event) {
  constexpr double kClickReach = 4;
  const QPointF at = event->position();
  if (!grabbed_) {
    if (!isCutting_)
      setCursor(buttonAt(at) != nullptr || shapeUnder(at, true) ? Qt::PointingHandCursor : Qt::ArrowCursor);
    return;
  }
  const QPointF way = at - *grabbed_;
  if (!hasMoved_ && way.manhattanLength() < kClickReach) return;
  hasMoved_ = true;
  grabbed_ = at;
  if (isCutting_ && line_)
    line_->to = {at.x(), at.y()};
  else if (!dragged_.empty())
    draggedBy_ += way;
  else if (!diagrams_.isShown())
    guarded([&] { pane_.panBy(way); });
  update();
}

void Stage::mouseReleaseEvent(QMouseEvent* event) {
  if (event->button() != Qt::LeftButton || !std::exchange(grabbed_, std::nullopt)) return;
  if (isCutting_ && line_) return emit lineDrawn(*line_, event->globalPosition().toPoint());
  if (!draggedBy_.isNull()) return dropCard();
  if (!hasMoved_) click(event->position());
}

void Stage::mouseDoubleClickEvent(QMouseEvent* event) {
  if (buttonAt(event->position()) != nullptr) return mousePressEvent(event);
  if (!shapeUnder(event->position(), true)) fit();
}

void Stage::wheelEvent(QWheelEvent* event) {
  constexpr double kNotch = 120, kZoomPerNotch = 1.2;
  if (isOnChart(event->position())) {
    followed_->scrollBy(-event->angleDelta().y() / 2.0);
    return update();
  }
  zoomAt(std::pow(kZoomPerNotch, event->angleDelta().y() / kNotch), event->position());
}

void Stage::keyPressEvent(QKeyEvent* event) {
  const int key = event->key(), step = key == Qt::Key_Down || key == Qt::Key_Right ? 1 : -1;
  const bool isVertical = key == Qt::Key_Down || key == Qt::Key_Up;
  if (isVertical && moveInDiagram(step)) return;
  if (isVertical || key == Qt::Key_Left || key == Qt::Key_Right) return selectNeighbour(step);
  if ((key == Qt::Key_Return || key == Qt::Key_Enter) && actOnSelection()) return;
  QWidget::keyPressEvent(event);
}

void Stage::contextMenuEvent(QContextMenuEvent* event) {
  if (event->reason() == QContextMenuEvent::Keyboard) {
    actOnSelection();
  } else if (const auto shape = shapeUnder(event->pos(), true)) {
    select(*shape);
    actOn(shape->subject, event->pos(), true);
  }
}

QString Stage::tipAt(QPointF position) {
  if (const StageButton* button = buttonAt(position)) return button->tip;
  const auto shape = shapeUnder(position, false);
  if (!shape) return {};
  QStringList lines = qt(shape->tip).split(QLatin1String("; "), Qt::SkipEmptyParts);
  for (const scene::Flight& flight : content().flights)
    if (shape->event == flight.ends)
      lines << tr("From %1 to %2, sent at %3")
                   .arg(qt(session_.file().node_name(flight.from)), qt(session_.file().node_name(flight.to)),
                        qt(to_text(flight.sent, Duration::microseconds(1))));
  if (shape->subject.type == "folded-group") lines << tr("Click to unfold.");
  return lines.join(u'\n');
}

bool Stage::event(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QWidget::event(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  QToolTip::showText(help->globalPos(), tipAt(help->pos()), this);
  return true;
}

}  // namespace orrery::gui
