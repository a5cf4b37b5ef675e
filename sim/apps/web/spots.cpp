#include "apps/web/spots.h"

#include <algorithm>

namespace orrery::web {
namespace {

bool is_card_shape(const picture::Shape& shape) {
  const picture::Subject& subject = shape.subject;
  return shape.form == picture::Form::cell && subject.node != kNoNode && !shape.motion &&
         (subject.type.empty() || subject.type == "folded-group" || subject.type == "open-group");
}

scene::Rect enclosing(const scene::Rect& area, picture::Point point) {
  const double left = std::min(area.x, point.x), top = std::min(area.y, point.y);
  return {left, top, std::max(area.right(), point.x) - left, std::max(area.bottom(), point.y) - top};
}

}  // namespace

Json areas_json(const std::map<std::string, scene::Rect>& areas, view::Vec2 size) {
  Json json = Json::object();
  for (const auto& [group, area] : areas)
    json[group] = {area.centre().x / size.x, area.centre().y / size.y, area.width / size.x, area.height / size.y};
  return json;
}

Json spots_json(const picture::Diagram& scene, const std::function<std::string(NodeId)>& group_of) {
  std::map<std::string, scene::Rect> cards;
  Json lines = Json::array();
  for (const picture::Shape& shape : scene.shapes) {
    const picture::Subject& subject = shape.subject;
    // The heading of an open group directly follows its frame.
    if (is_card_shape(shape))
      for (const picture::Point point : (subject.type == "open-group" ? *std::prev(&shape) : shape).points) {
        scene::Rect& area = cards.try_emplace(group_of(subject.node), scene::Rect{point.x, point.y}).first->second;
        area = enclosing(area, point);
      }
    if (subject.type != "link" || shape.points.size() < 2 || group_of(subject.node) == group_of(subject.peer)) continue;
    Json points = Json::array();
    for (const picture::Point point : shape.points) points.push_back({point.x / scene.width, point.y / scene.height});
    lines.push_back(
        {{"group", group_of(subject.node)}, {"target", group_of(subject.peer)}, {"points", std::move(points)}});
  }
  return {{"cards", areas_json(cards, {scene.width, scene.height})}, {"lines", std::move(lines)}};
}

}  // namespace orrery::web
