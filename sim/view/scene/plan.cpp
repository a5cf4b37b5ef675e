#include "view/scene/plan.h"

#include <algorithm>
#include <cmath>

#include "view/scene/layout.h"

namespace orrery::scene {

namespace {

// Spreads the lines on one side of a block, in the order of their other ends. Side 0 is above and below.
void add_joints(Plan& plan, const Survey& survey, std::size_t group, int side) {
  const Block& block = plan.blocks[group];
  std::vector<std::tuple<double, std::size_t, bool>> ends;
  int with_data = 0;
  for (const GroupLink& link : survey.links) {
    const std::size_t other = link.from == group ? link.to : link.from;
    if ((link.from != group && link.to != group) || plan.blocks[other].places.empty()) continue;
    const Rect& area = plan.blocks[other].area;
    if (side != (area.x > block.area.right() ? 1 : area.right() < block.area.x ? -1 : 0)) continue;
    ends.emplace_back(area.centre().y, other, link.carries_data && !link.is_mutual);
    with_data += link.carries_data ? 1 : 0;
  }
  std::ranges::sort(ends);
  const bool fans = side != 0 && !survey.is_large() &&
                    (block.is_ring || (block.is_column && with_data == 1 && block.places.size() <= 6));
  const auto count = static_cast<double>(ends.size());
  const double pitch = side == 0 ? 0
                       : fans && block.is_column
                           ? (block.area.height - 24) / std::max(1.0, count - 1)
                           : std::min(block.area.height / (count + 1), block.places.size() > 1 ? 40.0 : 16.0);
  double offset = -pitch * (count - 1) / 2;
  for (const auto& [y, other, may_fan] : ends) {
    const double shift = fans && may_fan && block.is_column ? 0 : offset;
    plan.joints[{group, other}] = {{block.area.x, block.area.y + std::max(0.0, 2 * shift), block.area.width,
                                    block.area.height - 2 * std::abs(shift)},
                                   fans && may_fan};
    offset += pitch;
  }
}

}  // namespace

const Place* Plan::place_of(NodeId node) const {
  if (index(node) >= seats.size()) return nullptr;
  const Seat& seat = seats[index(node)];
  return seat.place >= blocks[seat.block].places.size() ? nullptr : &blocks[seat.block].places[seat.place];
}

Rect Plan::spot_of(NodeId node) const {
  const Place& place = *place_of(node);
  return place.dot_pitch > 0 ? place.dot(index(node) - index(place.nodes.front())) : place.area;
}

std::vector<Polyline> Plan::outlines(const Enclosure& enclosure) const {
  for (const auto& [known, lines] : known_outlines)
    if (known == enclosure) return lines;
  return known_outlines.emplace_back(enclosure, outlines_of(enclosure)).second;
}

Plan plan_of(const Survey& survey, const View& view, const Layout* layout) {
  const auto chosen = [&] {
    if (layout == nullptr || view.height == 0)
      return layout_of(survey, view, layout == nullptr ? survey.focus : layout->focus);
    const bool has_more = view.shows_hidden && std::ranges::any_of(survey.groups, &SceneGroup::is_hidden);
    return has_more ? layout_of(survey, {layout->size.x, layout->size.y, {}, true}) : *layout;
  };
  Plan plan = fitted(chosen(), survey, view);
  std::vector<Rect> cards;
  for (std::size_t block = 0; block < plan.blocks.size(); ++block) {
    plan.seats.insert(plan.seats.end(), survey.groups[block].nodes.size(), {block});
    const std::vector<Place>& places = plan.blocks[block].places;
    plan.seats.insert(plan.seats.end(), survey.groups[block].unused, {block, places.size()});
    for (std::size_t place = 0; place < places.size(); ++place) {
      const Rect inside = places[place].area.grown(-1);  // positions are rounded
      ORRERY_CHECK(plan.blocks[block].area.contains({inside.x, inside.y}) &&
                       plan.blocks[block].area.contains({inside.right(), inside.bottom()}),
                   "a card to lie within its group");
      ORRERY_CHECK(std::ranges::none_of(cards, [&](const Rect& card) { return card.overlaps(inside); }),
                   "no card to overlap another");
      cards.push_back(places[place].area);
      for (const NodeId node : places[place].nodes) plan.seats[index(node)].place = place;
    }
  }
  for (std::size_t group = 0; group < plan.blocks.size(); ++group)
    for (const int side : {-1, 0, 1}) add_joints(plan, survey, group, side);
  for (const GroupLink& link : survey.links)
    if (plan.joints[{link.to, link.from}].fans || plan.blocks[link.from].is_ring)
      plan.joints[{link.from, link.to}].fans = false;
  plan.router = Router(plan.bounds, std::move(cards));
  return plan;
}

}  // namespace orrery::scene
