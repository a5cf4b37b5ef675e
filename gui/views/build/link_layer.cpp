#include "views/build/link_layer.h"

#include <QMouseEvent>

#include "editing/card_places.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/editor/editor_desk.h"

namespace orrery::gui {

namespace {

constexpr double kDotRadius = 8;

}  // namespace

LinkLayer::LinkLayer(QWidget& canvas, Scene scene, EditorDesk& desk)
    : QWidget(&canvas), scene_(std::move(scene)), desk_(desk) {
  setAttribute(Qt::WA_TransparentForMouseEvents);
  canvas.installEventFilter(this);
  canvas.setMouseTracking(true);
  const auto follow = [this] {
    setGeometry(parentWidget()->rect());
    setVisible(desk_.isOpen());
    pointed_ = {};
    update();
  };
  connect(&desk_, &EditorDesk::changed, this, follow);
  follow();
}

// On the right edge, where a line leaves it if one does.
QPointF LinkLayer::dotOf(const QRectF& area) const {
  const QRectF edge(area.right() - kDotRadius, area.top(), 2 * kDotRadius, area.height());
  for (const picture::Shape& shape : scene_.shapes()) {
    if (!scene_.joinsGroups(shape)) continue;
    const QPointF start = scene_.mapping().toPixels(shape.points.front());
    if (edge.contains(start)) return {area.right() + 1, start.y()};
  }
  return {area.right() + 1, area.center().y()};
}

CardPlaces LinkLayer::placesWith(const std::string& group, QPointF centre) const {
  CardPlaces places{{group, scene_.placeAt(centre)}};
  for (const auto& [other, area] : areas()) places.try_emplace(other, scene_.placeAt(area.center()));
  return places;
}

CardPlaces LinkLayer::placesWithNew(const std::string& group, std::optional<QPointF> wish, bool hasSeveralNodes) const {
  std::vector<scene::Rect> cards;
  for (const auto& [other, area] : areas()) {
    const auto [left, top] = scene_.placeAt(area.topLeft());
    const auto [right, bottom] = scene_.placeAt(area.bottomRight());
    cards.push_back({left, top, right - left, bottom - top});
  }
  const auto [x, y] = wish ? scene_.placeAt(*wish) : std::pair(0.0, 0.5);
  // The size is known only after the run. These are usual ones, with room for a line. Replicas stand in a wide ring
  // while the stage has few cards.
  const Vec2 size = hasSeveralNodes ? Vec2{cards.size() <= 2 ? 0.5 : 0.27, 0.7} : Vec2{0.27, 0.3};
  const Vec2 place = freePlace({x, y}, size, cards);
  CardPlaces places = placesWith(group, {});
  places[group] = {place.x, place.y};
  return places;
}

LinkLayer::Hit LinkLayer::hitAt(QPointF position) const {
  Hit hit = scene_.hitAt(position, targets_ ? 0 : scaledPixels(kDotRadius));
  if (hit.node != kNoNode) return hit;
  for (const auto& [group, area] : areas())
    if (QLineF(dotOf(area), position).length() <= scaledPixels(kDotRadius + 3)) return {group, {}, kNoNode, area};
  return hit;
}

void LinkLayer::pointAt(QPointF position) {
  pointed_ = hitAt(position);
  update();
}

bool LinkLayer::onMove(QPointF position) {
  pointAt(position);
  if (!grabbed_) {
    if (!pointed_.group.empty()) parentWidget()->setCursor(Qt::PointingHandCursor);
    return !pointed_.group.empty();
  }
  to_ = position;
  if (targets_ || !grabbed_->other.empty() || (to_ - from_).manhattanLength() < 8) return true;
  targets_.emplace();
  for (const std::string& group : desk_.system().groups())
    if (!desk_.system().possibleLinks(grabbed_->group, group).empty()) targets_->insert(group);
  return true;
}

bool LinkLayer::eventFilter(QObject* /*watched*/, QEvent* event) {
  if (event->type() == QEvent::Resize) setGeometry(parentWidget()->rect());
  if (event->type() == QEvent::MouseButtonPress) emit pressed();
  const auto* mouse = dynamic_cast<QMouseEvent*>(event);
  if (event->type() == QEvent::Leave && desk_.isOpen()) pointAt({-100, -100});
  if (mouse == nullptr || !desk_.isOpen()) return false;
  if (event->type() == QEvent::MouseMove)
    return (grabbed_ || mouse->buttons() == Qt::NoButton) && onMove(mouse->position());
  if (mouse->button() != Qt::LeftButton) return false;
  if (event->type() != QEvent::MouseButtonRelease) {
    from_ = to_ = mouse->position();
    targets_.reset();
    grabbed_ = hitAt(from_);
    holdsDot_ = desk_.system().canConnect(grabbed_->group) &&
                QLineF(dotOf(areas()[grabbed_->group]), from_).length() <= scaledPixels(kDotRadius + 3);
    if (grabbed_->group.empty()) grabbed_.reset();
    return grabbed_.has_value();
  }
  const std::optional<Hit> grabbed = std::exchange(grabbed_, std::nullopt);
  if (!grabbed) return false;
  const Hit target = hitAt(mouse->position());
  update();
  if (!std::exchange(targets_, std::nullopt))
    emit clicked(*grabbed);
  else if (!target.group.empty() && target.other.empty() && target.group != grabbed->group)
    emit linkDrawn(grabbed->group, target.group, mouse->globalPosition().toPoint());
  else if (!holdsDot_)
    emit cardMoved(grabbed->group, placesWith(grabbed->group, areas()[grabbed->group].center() + to_ - from_));
  return true;
}

void LinkLayer::paintEvent(QPaintEvent* /*event*/) {
  if (!desk_.isOpen()) return;
  const Look& look = Look::instance();
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  const auto outline = [&](const QRectF& area, picture::Colour colour, double width) {
    painter.setPen(QPen(colourOf(colour), width));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(area.adjusted(-4, -4, 4, 4), 12, 12);
  };
  const std::set<std::string> edited = scene_.edited();
  painter.setPen(QPen(colourOf({picture::Ink::serving, 0, 0.35}), scaledPixels(14), Qt::SolidLine, Qt::FlatCap));
  for (const QPolygonF& line : scene_.linesBetween(edited)) painter.drawPolyline(line);
  const bool isLinking =
      grabbed_ && targets_ &&
      (holdsDot_ || (!pointed_.group.empty() && pointed_.other.empty() && pointed_.group != grabbed_->group));
  if (grabbed_ && targets_ && !isLinking)
    outline(areas()[grabbed_->group].translated(to_ - from_), {picture::Ink::serving}, 2);
  else if (!isLinking && !pointed_.group.empty())
    outline(pointed_.area, {picture::Ink::serving}, 2);
  for (const auto& [group, area] : areas()) {
    if (isLinking && group != grabbed_->group) {
      if (targets_->contains(group))
        outline(area, {picture::Ink::good}, group == pointed_.group ? 4 : 2);
      else
        painter.fillRect(area.adjusted(-6, -6, 6, 6), colourOf({picture::Ink::ground, 0, 0.65}));
      continue;
    }
    if (edited.contains(group)) outline(area, {picture::Ink::serving}, 2);
    if (!desk_.system().canConnect(group)) continue;
    const QPointF dot = dotOf(area);
    const double radius = scaledPixels(kDotRadius), arm = radius * 0.45;
    painter.setPen(QPen(look.of(Tone::serving), 2.5, Qt::DashLine));
    if (isLinking) painter.drawLine(dot, to_);
    painter.setPen(QPen(look.panel(), 1.6));
    painter.setBrush(look.of(Tone::serving));
    painter.drawEllipse(dot, radius, radius);
    painter.drawLine(dot - QPointF(arm, 0), dot + QPointF(arm, 0));
    painter.drawLine(dot - QPointF(0, arm), dot + QPointF(0, arm));
  }
}

}  // namespace orrery::gui
