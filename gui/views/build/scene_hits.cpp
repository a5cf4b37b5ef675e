#include "views/build/scene_hits.h"

#include "presenters/run_session.h"
#include "views/common/pill.h"
#include "views/stage/stage.h"

namespace orrery::gui {

namespace {

constexpr double kLineReach = 32;

bool isCard(const picture::Shape& shape) {
  const picture::Subject& subject = shape.subject;
  return subject.node != kNoNode &&
         (subject.type.empty() || subject.type == "folded-group" || subject.type == "open-group");
}

QPointF nearestOn(QPointF from, QPointF to, QPointF position) {
  const double length = std::max(1e-9, QPointF::dotProduct(to - from, to - from));
  return from + (to - from) * std::clamp(QPointF::dotProduct(position - from, to - from) / length, 0.0, 1.0);
}

}  // namespace

DrawnScene sceneOf(Stage& stage, const RunSession& session) {
  return {[&stage] { return stage.showsScene() ? stage.shapes() : std::span<const picture::Shape>(); },
          [&stage] { return stage.mapping(); },
          [&session](NodeId node) { return node == kNoNode ? "" : session.file().info().nodes[index(node)].group; },
          [&stage](QPointF at) { return stage.placeAt(at); },
          [&session](NodeId node) { return std::string(session.file().node_name(node)); },
          [&session] { return session.time(); },
          [&stage] { return stage.places(); }};
}

CardPlaces DrawnScene::centres() const {
  if (places) return places();
  CardPlaces drawn;
  for (const auto& [group, area] : areas()) drawn[group] = placeAt(area.center());
  return drawn;
}

// In a run, cards grow and shrink, so the centre of what is drawn is not exactly their place.
builder::CardAreas DrawnScene::cards() const {
  builder::CardAreas all;
  std::map<std::string, QRectF> drawn = areas();
  for (const auto& [group, centre] : centres()) {
    const auto [left, top] = placeAt(drawn[group].topLeft());
    const auto [right, bottom] = placeAt(drawn[group].bottomRight());
    all[group] = {centre.first - (right - left) / 2, centre.second - (bottom - top) / 2, right - left, bottom - top};
  }
  return all;
}

screens::Spot DrawnScene::spotOf(const picture::Subject& subject) const {
  const std::string group = groupOf(subject.node), other = groupOf(subject.peer);
  return {group, other == group ? "" : other};
}

bool DrawnScene::joinsGroups(const picture::Shape& shape) const {
  return shape.subject.type == "link" && shape.points.size() > 1 &&
         groupOf(shape.subject.node) != groupOf(shape.subject.peer);
}

// The heading of an open group directly follows its frame.
std::map<std::string, QRectF> DrawnScene::areas() const {
  std::map<std::string, QRectF> areas;
  const ShapeMapping placed = mapping();
  for (const picture::Shape& shape : shapes())
    if (isCard(shape) && shape.form == picture::Form::cell)
      areas[groupOf(shape.subject.node)] |=
          boundsOf(shape.subject.type == "open-group" ? *std::prev(&shape) : shape, placed);
  return areas;
}

std::vector<QPolygonF> DrawnScene::linesBetween(const std::set<std::string>& groups) const {
  std::vector<QPolygonF> lines;
  const ShapeMapping placed = mapping();
  for (const picture::Shape& shape : shapes()) {
    if (!joinsGroups(shape) || groups != std::set{groupOf(shape.subject.node), groupOf(shape.subject.peer)}) continue;
    QPolygonF& line = lines.emplace_back();
    for (const auto& point : shape.points) line << placed.toPixels(point);
  }
  return lines;
}

SceneHit DrawnScene::hitAt(QPointF position, double lineMargin) const {
  SceneHit card, line;
  double nearest = scaledPixels(kLineReach);
  const ShapeMapping placed = mapping();
  for (const picture::Shape& shape : shapes()) {
    const picture::Subject& subject = shape.subject;
    if (isCard(shape) && boundsOf(shape, placed).contains(position))
      card = {groupOf(subject.node), {}, subject.node, boundsOf(shape, placed), subject.type.empty()};
    if (!joinsGroups(shape)) continue;
    for (std::size_t i = 1; i < shape.points.size(); ++i) {
      const QPointF on = nearestOn(placed.toPixels(shape.points[i - 1]), placed.toPixels(shape.points[i]), position);
      if (QLineF(on, position).length() >= nearest) continue;
      nearest = QLineF(on, position).length();
      line = {groupOf(subject.node), groupOf(subject.peer), kNoNode, QRectF(on, on).adjusted(-5, -5, 5, 5)};
    }
  }
  if (!card.group.empty()) return card;
  for (const auto& [group, area] : areas())
    if (area.contains(position) && nearest >= lineMargin) return {group, {}, kNoNode, area};
  return line;
}

}  // namespace orrery::gui
