// A line to a whole group ends beside one of its cards. That must not suggest that a dead node serves the traffic.
#include <algorithm>
#include <cmath>
#include <map>

#include "view/scene/drawing.h"

namespace orrery::scene {

namespace {

bool is_shown_down(const Content& content, NodeId node) { return content.nodes[index(node)].state.ink == Ink::down; }

bool mostly_goes_to_down_nodes(const Content& content, const SceneGroup& from, const SceneGroup& to) {
  double excess = 0;
  for (const Traffic& traffic : content.traffic)
    if (from.has(traffic.from) && to.has(traffic.to))
      excess += is_shown_down(content, traffic.to) ? traffic.rate : -traffic.rate;
  return excess > 0;
}

}  // namespace

Rect joint_area(const Drawing& drawing, std::size_t group, std::size_t other, std::span<const NodeId> avoided) {
  const Block& block = drawing.plan.blocks[group];
  const Rect& planned = drawing.plan.joints.at({group, other}).area;
  const bool is_from_left = drawing.plan.blocks[other].area.centre().x < block.area.centre().x;
  std::map<double, const Place*> facing;  // by row: the card nearest to the other group
  for (const Place& place : block.places)
    if (const Place*& known = facing[place.area.y]; known == nullptr || (place.area.x < known->area.x) == is_from_left)
      known = &place;
  const auto is_avoided = [&](NodeId node) {
    return is_shown_down(drawing.content, node) || std::ranges::count(avoided, node) > 0;
  };
  std::vector<Rect> running;
  for (const auto& [y, place] : facing)
    if (!std::ranges::all_of(place->nodes, is_avoided)) running.push_back(place->area);
  if (block.is_ring || running.empty() || running.size() == facing.size() ||
      (avoided.empty() &&
       mostly_goes_to_down_nodes(drawing.content, drawing.survey.groups[other], drawing.survey.groups[group])))
    return planned;
  // The running cards divide the group's height among them, so the lines keep their order.
  const double position = std::clamp((planned.centre().y - block.area.y) / block.area.height, 0.0, 0.999) *
                          static_cast<double>(running.size());
  const Rect& card = running[static_cast<std::size_t>(position)];
  const double y = card.y + card.height * std::lerp(0.2, 0.8, position - std::floor(position));
  const double half = std::min(y - card.y, card.bottom() - y);
  return {block.area.x, y - half, block.area.width, 2 * half};
}

}  // namespace orrery::scene
