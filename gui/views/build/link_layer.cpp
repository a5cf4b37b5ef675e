#include "views/build/link_layer.h"

#include <QMouseEvent>

#include "views/build/editor_driver.h"
#include "views/common/look.h"
#include "views/common/pill.h"

namespace orrery::gui {

namespace {

constexpr double kDotRadius = 8;

void outlineArea(QPainter& painter, const QRectF& area, picture::Colour colour, double width) {
  painter.setPen(QPen(colourOf(colour), width));
  painter.setBrush(Qt::NoBrush);
  painter.drawRoundedRect(area.adjusted(-4, -4, 4, 4), 12, 12);
}

void markSpot(QPainter& painter, const DrawnScene& scene, const screens::Spot& spot, picture::Ink ink) {
  painter.setPen(QPen(colourOf({ink, 0, 0.35}), scaledPixels(14), Qt::SolidLine, Qt::FlatCap));
  for (const QPolygonF& line : scene.linesBetween({spot.group, spot.target})) painter.drawPolyline(line);
  if (const QRectF card = scene.areas()[spot.group]; spot.target.empty() && !card.isEmpty())
    outlineArea(painter, card, {ink, 0, 0.7}, 3);
}

}  // namespace

LinkLayer::LinkLayer(QWidget& canvas, DrawnScene scene, Mouse mouse, EditorDriver& driver)
    : QWidget(&canvas), scene_(std::move(scene)), mouse_(mouse), driver_(&driver) {
  setAttribute(Qt::WA_TransparentForMouseEvents);
  canvas.installEventFilter(this);
  canvas.setMouseTracking(true);
  const auto follow = [this] {
    setGeometry(parentWidget()->rect());
    setVisible(driver_->isActive());
    if (!driver_->editor().is_placing()) pointed_ = {};
    update();
  };
  connect(&driver, &EditorDriver::changed, this, follow);
  follow();
}

bool LinkLayer::canConnect(const std::string& group) const {
  const screens::Editable* document = driver_->editor().document();
  return document != nullptr && std::ranges::any_of(document->items(), [&](const screens::Item& item) {
           return item.can_connect && item.spots.front().group == group;
         });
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

LinkLayer::Hit LinkLayer::hitAt(QPointF position) const {
  Hit hit = scene_.hitAt(position, targets_ ? 0 : scaledPixels(kDotRadius));
  if (hit.node != kNoNode || driver_->editor().is_placing()) return hit;
  for (const auto& [group, area] : areas())
    if (QLineF(dotOf(area), position).length() <= scaledPixels(kDotRadius + 3)) return {group, {}, kNoNode, area};
  return hit;
}

void LinkLayer::pointAt(QPointF position) {
  pointed_ = hitAt(position);
  update();
}

void LinkLayer::dropAt(QPointF position) {
  const Hit hit = hitAt(position);
  const screens::Aim aim{{hit.group, hit.other}, hit.isOneNode ? scene_.nameOf(hit.node) : ""};
  const auto [x, y] = scene_.placeAt(position);
  driver_->perform([&aim, at = view::Vec2{x, y}](screens::Editor& editor) { editor.drop(aim, at); });
}

bool LinkLayer::onPress(QPointF position) {
  from_ = to_ = position;
  targets_.reset();
  grabbed_ = hitAt(from_);
  holdsDot_ = canConnect(grabbed_->group) &&
              QLineF(dotOf(areas()[grabbed_->group]), from_).length() <= scaledPixels(kDotRadius + 3);
  if (!grabbed_->group.empty() || driver_->editor().is_placing()) return true;
  grabbed_.reset();
  driver_->cancel();
  return false;
}

bool LinkLayer::onMove(QPointF position) {
  pointAt(position);
  if (!grabbed_) {
    if (!pointed_.group.empty()) parentWidget()->setCursor(Qt::PointingHandCursor);
    return !pointed_.group.empty();
  }
  to_ = position;
  if (targets_ || driver_->editor().is_placing() || !grabbed_->other.empty() || (to_ - from_).manhattanLength() < 8)
    return true;
  targets_.emplace();
  driver_->perform([this](screens::Editor& editor) {
    if (const screens::Placements possible = editor.document()->connections(grabbed_->group, {}))
      for (const screens::Placement& one : *possible) targets_->insert(one.spot.group);
  });
  return true;
}

bool LinkLayer::onRelease(QPointF position) {
  const std::optional<Hit> grabbed = std::exchange(grabbed_, std::nullopt);
  if (!grabbed) return false;
  const Hit target = hitAt(position);
  const bool wasDragged = std::exchange(targets_, std::nullopt).has_value();
  if (driver_->editor().is_placing())
    dropAt(position);
  else if (!wasDragged)
    driver_->perform([&](screens::Editor& editor) { editor.select({grabbed->group, grabbed->other}); });
  else if (!target.group.empty() && target.other.empty() && target.group != grabbed->group)
    driver_->perform([&](screens::Editor& editor) { editor.connect(grabbed->group, target.group); });
  else if (!holdsDot_)
    moveCard(grabbed->group);
  update();
  return true;
}

void LinkLayer::moveCard(const std::string& group) {
  CardPlaces places = scene_.centres();
  const auto [fromX, fromY] = scene_.placeAt(from_);
  const auto [toX, toY] = scene_.placeAt(to_);
  places[group].first += toX - fromX;
  places[group].second += toY - fromY;
  driver_->perform([&](screens::Editor& editor) { editor.move_cards(places); });
}

bool LinkLayer::eventFilter(QObject* /*watched*/, QEvent* event) {
  if (event->type() == QEvent::Resize) setGeometry(parentWidget()->rect());
  if (driver_ == nullptr || !driver_->isActive()) return false;
  // A canvas also gets this event while it is destroyed, so its scene must not be asked.
  if (event->type() == QEvent::Leave) {
    pointed_ = {};
    update();
  }
  const auto* mouse = dynamic_cast<QMouseEvent*>(event);
  if (mouse == nullptr || (mouse_ == Mouse::whilePlacing && !grabbed_ && !driver_->editor().is_placing())) return false;
  if (event->type() == QEvent::MouseMove)
    return (grabbed_ || mouse->buttons() == Qt::NoButton) && onMove(mouse->position());
  if (mouse->button() != Qt::LeftButton) return false;
  return event->type() == QEvent::MouseButtonRelease ? onRelease(mouse->position()) : onPress(mouse->position());
}

void LinkLayer::paintEvent(QPaintEvent* /*event*/) {
  if (driver_ == nullptr || !driver_->isActive()) return;
  using picture::Ink;
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  const screens::Editor& editor = driver_->editor();
  for (const screens::Spot& spot : editor.marks()) markSpot(painter, scene_, spot, Ink::good);
  if (const screens::Item* item = editor.open_item())
    for (const screens::Spot& spot : item->spots) markSpot(painter, scene_, spot, Ink::serving);
  const bool isLinking =
      grabbed_ && targets_ &&
      (holdsDot_ || (!pointed_.group.empty() && pointed_.other.empty() && pointed_.group != grabbed_->group));
  if (grabbed_ && targets_ && !isLinking)
    outlineArea(painter, areas()[grabbed_->group].translated(to_ - from_), {Ink::serving}, 2);
  else if (!isLinking && !pointed_.group.empty())
    outlineArea(painter, pointed_.area, {Ink::serving}, 2);
  if (!editor.is_placing()) paintDots(painter, isLinking);
}

// While a connection is drawn, only its own dot is shown, and the groups that it cannot reach are dimmed.
void LinkLayer::paintDots(QPainter& painter, bool isLinking) const {
  const Look& look = Look::instance();
  for (const auto& [group, area] : areas()) {
    if (isLinking && grabbed_ && targets_ && group != grabbed_->group) {
      if (targets_->contains(group))
        outlineArea(painter, area, {picture::Ink::good}, group == pointed_.group ? 4 : 2);
      else
        painter.fillRect(area.adjusted(-6, -6, 6, 6), colourOf({picture::Ink::ground, 0, 0.65}));
      continue;
    }
    if (!canConnect(group)) continue;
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
