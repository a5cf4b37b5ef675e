// A partition is one wall around the cards of its smaller side. If it divides a group of peers, each side has a label.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "view/scene/drawing.h"

namespace orrery::scene {

namespace {

bool includes_all(const std::vector<NodeId>& side, std::span<const NodeId> nodes) {
  return std::ranges::all_of(nodes, [&](NodeId node) { return std::ranges::find(side, node) != side.end(); });
}

const std::vector<NodeId>& smaller_side(const Wall& wall) {
  return wall.from.size() <= wall.to.size() ? wall.from : wall.to;
}

std::size_t members_on(const std::vector<NodeId>& side, const SceneGroup& group) {
  return std::ranges::count_if(side, [&](NodeId node) { return group.has(node); });
}

bool divides(const Wall& wall, const SceneGroup& group) {
  const std::size_t from = members_on(wall.from, group), to = members_on(wall.to, group);
  return from > 0 && to > 0 && from + to == group.nodes.size();
}

// It splits a whole group or the whole system. A closed line would overstate any other cut.
bool has_fence(const Drawing& drawing, const Wall& wall) {
  const std::size_t nodes = wall.from.size() + wall.to.size();
  if (nodes <= 2 || std::ranges::find_first_of(wall.from, wall.to) != wall.from.end()) return false;
  return nodes == drawing.content.nodes.size() ||
         std::ranges::any_of(drawing.survey.groups, [&](const SceneGroup& group) { return divides(wall, group); });
}

Text side_text(const Content& content, const Wall& wall, const std::vector<NodeId>& side, const SceneGroup& group) {
  const std::size_t all = group.nodes.size(), members = members_on(side, group);
  const std::size_t running = std::ranges::count_if(
      side, [&](NodeId node) { return group.has(node) && content.nodes[index(node)].state.fact != Fact::down; });
  const Ink ink = &side == &smaller_side(wall) ? Ink::refusing : 2 * running > all ? Ink::good : Ink::quiet;
  if (2 * members > all && 2 * running <= all) return {fmt::format("Only {} of {} up", running, all), ink};
  const std::string_view share = 2 * members > all ? "Majority" : 2 * members < all ? "Minority" : "Half";
  const bool is_mute = &side == &wall.from && !wall.is_both_ways;
  return {fmt::format("{}: {} of {}{}", share, members, all, is_mute ? ", cannot send across" : ""), ink};
}

struct LabelSpot {
  Rect area, card;
};

// Around the side's cards. The best come first: within the group's ground, and far from the lines in its middle.
std::vector<LabelSpot> label_spots(const Block& block, const std::vector<NodeId>& side, double width) {
  constexpr double kGap = 2;
  std::vector<LabelSpot> spots;
  for (const Place& place : block.places) {
    if (!includes_all(side, place.nodes)) continue;
    const Rect& card = place.area;
    for (const double y : {card.y - kGap - kLineHeight, card.bottom() + kGap})
      for (const double x : {card.x, card.right() - width}) spots.push_back({{x, y, width, kLineHeight}, card});
    for (const double x : {card.right() + kGap, card.x - kGap - width})
      spots.push_back({{x, card.y, width, kLineHeight}, card});
  }
  std::ranges::stable_sort(spots, std::greater(), [&](const LabelSpot& spot) {
    const Vec2 away = spot.area.centre() - block.area.centre();
    return std::tuple(spot.area.y != spot.card.y, united(spot.area, block.area).height < block.area.height + 1,
                      std::round(std::abs(away.y)), spot.area.y < block.places[0].area.y ? -away.x : std::abs(away.x));
  });
  return spots;
}

// The label joins its side of the enclosure, so the wall cannot separate it from its card.
std::optional<Fence::Label> place_side_label(const Drawing& drawing, const Wall& wall, const std::vector<NodeId>& side,
                                             std::size_t group, Enclosure& enclosure) {
  const bool is_inside = &side == &smaller_side(wall);
  Text text = side_text(drawing.content, wall, side, drawing.survey.groups[group]);
  for (; !text.text.empty(); text.text = clauses_within(text.text, text_width(text.text, kStrong) - 1, kStrong))
    for (const LabelSpot& spot : label_spots(drawing.plan.blocks[group], side, text_width(text.text, kStrong) + 12)) {
      const Rect around = spot.area.grown(kEnclosureGap);
      const auto is_near = [&](const Rect& other) { return other != spot.card && other.overlaps(around); };
      if (!drawing.sheet.is_free(spot.area.grown(1.5)) || std::ranges::any_of(enclosure.inside, is_near) ||
          std::ranges::any_of(enclosure.outside, is_near))
        continue;
      drawing.sheet.take(spot.area);
      (is_inside ? enclosure.inside : enclosure.outside).push_back(spot.area);
      if (is_inside) enclosure.preferred.push_back(united(spot.area, spot.card));
      return Fence::Label{spot.area, text, group};
    }
  return std::nullopt;
}

// In a ring the wall stands in the lane between the rows, so that messages visibly travel to it.
Rect with_part_of_lane(const Rect& card, const Block& ring) {
  const Rect &upper = ring.places.front().area, &lower = ring.places.back().area;
  const double depth = std::min(std::floor((lower.y - upper.bottom()) / 4), kLineHeight + 2);
  return {card.x, card.y == upper.y ? card.y : card.y - depth, card.width, card.height + depth};
}

Enclosure enclosure_of(const Drawing& drawing, const std::vector<NodeId>& side) {
  Enclosure enclosure{drawing.plan.bounds};
  for (std::size_t i = 0; i < drawing.plan.blocks.size(); ++i) {
    const Block& block = drawing.plan.blocks[i];
    if (block.places.empty()) continue;
    const std::size_t members = members_on(side, drawing.survey.groups[i]);
    if (members == 0) enclosure.avoided.push_back(block.area);
    if (members == drawing.survey.groups[i].nodes.size()) enclosure.preferred.push_back(block.area.grown(4));
    for (const Place& place : block.places) {
      const bool is_inside = includes_all(side, place.nodes);
      (is_inside ? enclosure.inside : enclosure.outside)
          .push_back(block.places.size() > 1 ? place.area : place.outline());
      if (is_inside && block.is_ring && block.places.size() > 1)
        enclosure.preferred.push_back(with_part_of_lane(place.area, block));
    }
  }
  return enclosure;
}

// The smaller side, and each group of neither side that talks only to it. Outside the wall, it would seem cut off.
std::vector<NodeId> enclosed_nodes(const Survey& survey, const Wall& wall) {
  std::vector<NodeId> nodes = smaller_side(wall);
  for (std::size_t i = 0; i < survey.groups.size(); ++i) {
    const SceneGroup& group = survey.groups[i];
    if (members_on(wall.from, group) + members_on(wall.to, group) > 0) continue;
    int inside = 0, outside = 0;
    for (const GroupLink& link : survey.links)
      if (link.from == i || link.to == i)
        ++(includes_all(smaller_side(wall), survey.groups[link.from == i ? link.to : link.from].nodes) ? inside
                                                                                                       : outside);
    if (inside > 0 && outside == 0) nodes.insert(nodes.end(), group.nodes.begin(), group.nodes.end());
  }
  return nodes;
}

Fence fence_around(const Drawing& drawing, const Wall& wall) {
  Fence fence{&wall};
  Enclosure enclosure = enclosure_of(drawing, enclosed_nodes(drawing.survey, wall));
  if (enclosure.inside.empty()) return fence;
  for (std::size_t i = 0; i < drawing.survey.groups.size(); ++i) {
    const SceneGroup& group = drawing.survey.groups[i];
    const auto splits = [&](const Wall& one) { return divides(one, group); };
    // With a second partition, the larger side need not be a majority.
    if (!group.are_peers || group.set_size > 0 || !splits(wall) ||
        std::ranges::count_if(drawing.content.walls, splits) > 1)
      continue;
    for (const std::vector<NodeId>* side : {&wall.from, &wall.to})
      if (const auto label = place_side_label(drawing, wall, *side, i, enclosure)) fence.labels.push_back(*label);
  }
  fence.outlines = drawing.plan.outlines(enclosure);
  return fence;
}

// A card with nodes of both sides stays outside the wall, and marks those that are cut off.
void mark_cut_off_dots(const Drawing& drawing, const Wall& wall) {
  for (const NodeId node : smaller_side(wall)) {
    const Place* place = drawing.plan.place_of(node);
    if (place == nullptr || place->dot_pitch == 0 || includes_all(smaller_side(wall), place->nodes)) continue;
    drawing.sheet.box(drawing.plan.spot_of(node).grown(1.5), 2, {}, {Ink::refusing}).stroke_width = 1.5;
  }
}

bool stops(const Wall& wall, std::span<const NodeId> from, std::span<const NodeId> to) {
  return (includes_all(wall.from, from) && includes_all(wall.to, to)) ||
         (wall.is_both_ways && includes_all(wall.to, from) && includes_all(wall.from, to));
}

std::optional<double> first_crossing(const Polyline& way, const Polyline& outline) {
  double travelled = 0;
  for (std::size_t i = 1; i < way.size(); ++i) {
    const Vec2 along = way[i] - way[i - 1];
    double nearest = 2;
    for (std::size_t k = 1; k < outline.size(); ++k) {
      const Vec2 edge = outline[k] - outline[k - 1], apart = outline[k - 1] - way[i - 1];
      if (cross(along, edge) == 0) continue;
      const double on_way = cross(apart, edge) / cross(along, edge), on_edge = cross(apart, along) / cross(along, edge);
      if (on_way >= 0 && on_edge >= 0 && on_edge <= 1) nearest = std::min(nearest, on_way);
    }
    if (nearest <= 1) return travelled + nearest * norm(along);
    travelled += norm(along);
  }
  return std::nullopt;
}

}  // namespace

bool is_walled(const Content& content, std::span<const NodeId> from, std::span<const NodeId> to) {
  return std::ranges::any_of(content.walls, [&](const Wall& wall) { return stops(wall, from, to); });
}

bool is_fence(const Drawing& drawing, const Wall& wall, const SceneGroup& group) {
  return std::ranges::count(drawing.fences, &wall, &Fence::wall) > 0 && members_on(smaller_side(wall), group) > 0;
}

bool are_fenced_in(const Drawing& drawing, const Wall& wall, std::span<const NodeId> nodes) {
  return std::ranges::count(drawing.fences, &wall, &Fence::wall) > 0 && std::ranges::all_of(nodes, [&](NodeId node) {
           return includes_all(smaller_side(wall), drawing.plan.place_of(node)->nodes);
         });
}

std::optional<double> distance_to_fence(const Drawing& drawing, const Polyline& way, std::span<const NodeId> from,
                                        std::span<const NodeId> to) {
  const double length = polylineLength(way), room_for_cross = std::min(9.0, length / 2);
  for (const Fence& fence : drawing.fences) {
    if (!stops(*fence.wall, from, to)) continue;
    for (const Polyline& outline : fence.outlines)
      if (const auto distance = first_crossing(way, outline))
        return std::clamp(*distance, room_for_cross, length - room_for_cross);
  }
  return std::nullopt;
}

std::vector<Fence> draw_fences(const Drawing& drawing) {
  std::vector<Fence> fences;
  for (const Wall& wall : drawing.content.walls)
    if (has_fence(drawing, wall)) fences.push_back(fence_around(drawing, wall));
  for (const Fence& fence : fences)
    for (const Polyline& outline : fence.outlines) drawing.sheet.line(outline, {Ink::refusing}, 3).is_dashed = true;
  return fences;
}

void draw_sides(const Drawing& drawing) {
  for (const Fence& fence : drawing.fences) {
    // Of two zones, either may be the healthy one.
    if (!fence.wall->is_of_zones)
      for (const Polyline& outline : fence.outlines)
        drawing.sheet.line(outline, {}, 0).fill = tinted(Ink::refusing, 0.1);
    mark_cut_off_dots(drawing, *fence.wall);
    for (const Fence::Label& label : fence.labels) {
      const SceneGroup& group = drawing.survey.groups[label.group];
      // It may have taken the place of the group's heading.
      Shape& handle = drawing.sheet.box(label.area, 6, tinted(Ink::surface, 0.9), tinted(label.text.ink, 0.4));
      handle.subject = {"open-group", group.name, group.nodes.front()};
      handle.tip = "Fold " + group.name;
      drawing.sheet.text(label.area.centre(), label.text, kStrong, picture::Align::centre);
    }
  }
}

}  // namespace orrery::scene
