#include <algorithm>

#include <fmt/format.h>

#include "presentation/scene/card_drawing.h"
#include "presentation/scene/drawing.h"

namespace orrery::scene {

namespace {

constexpr double kGroundRadius = 12, kWallWidth = 4;

bool includes_all(const std::vector<NodeId>& side, std::span<const NodeId> nodes) {
  return std::ranges::all_of(nodes, [&](NodeId node) { return std::ranges::find(side, node) != side.end(); });
}

void draw_ground(Sheet& sheet, const Rect& area, const SceneGroup& group, const Text& heading) {
  sheet.box(area, kGroundRadius, tinted(heading.ink, is_emphasised(heading.ink) ? 0.08 : 0.06),
            tinted(heading.ink, 0.25));
  const std::string text = clauses_within(heading.text, area.width - 24, kStrong);
  if (text.empty()) return;
  const Rect line{area.x + 12, area.y + 5, text_width(text, kStrong), kLineHeight};
  Shape& handle = sheet.box(line, 0, {});
  handle.subject = {"open-group", group.name, group.nodes.front()};
  handle.tip = "Fold " + group.name;
  sheet.text({line.x, line.centre().y}, {text, heading.ink}, kStrong);
  sheet.take(line);
}

void draw_group_settings(Sheet& sheet, const Block& block, std::span<const Text> settings) {
  const Rect inner = block.area.grown(-12);
  if (block.footer_height > 0) {
    const Rect footer{inner.x, block.area.bottom() - 5 - block.footer_height, inner.width, block.footer_height};
    draw_settings(sheet, settings, footer);
    return sheet.take(footer);
  }
  for (; block.has_heading && !settings.empty(); settings = settings.first(settings.size() - 1)) {
    std::string text;
    for (const Text& setting : settings) text.append(text.empty() ? "" : " · ").append(setting.text);
    const Rect line{inner.right() - text_width(text, kBody), block.area.y + 5, text_width(text, kBody), kLineHeight};
    if (line.x < inner.x || !sheet.is_free({line.x - 12, line.y, line.width + 12, line.height})) continue;
    sheet.text({line.right(), line.centre().y}, {text, Ink::text}, kBody, picture::Align::right);
    return sheet.take(line);
  }
}

struct Division {
  double x;
  std::size_t on_left;  // nodes
  bool from_is_left;
};

// The vertical line that has each card of the block on its side of the wall, if there is one.
std::optional<Division> division_of(const Block& block, const Wall& wall) {
  const bool from_is_left = includes_all(wall.from, block.places.front().nodes);
  double left_end = block.area.x, right_begin = block.area.right();
  std::size_t on_left = 0;
  for (const Place& place : block.places) {
    if (includes_all(from_is_left ? wall.from : wall.to, place.nodes)) {
      left_end = std::max(left_end, place.area.right());
      on_left += place.nodes.size();
    } else if (includes_all(from_is_left ? wall.to : wall.from, place.nodes)) {
      right_begin = std::min(right_begin, place.area.x);
    } else {
      return std::nullopt;
    }
  }
  if (on_left == 0 || right_begin - left_end < 24) return std::nullopt;
  return Division{(left_end + right_begin) / 2, on_left, from_is_left};
}

// False if the wall does not divide the block by a straight line.
bool draw_divided(Sheet& sheet, const Block& block, const SceneGroup& group, const Wall& wall, bool is_one_of_several) {
  const std::optional<Division> division = division_of(block, wall);
  if (!division) return false;
  const auto [x, on_left, from_is_left] = *division;
  const Rect& area = block.area;
  const std::size_t count = group.nodes.size();
  const auto heading = [&](std::size_t side, bool is_from) -> Text {
    if (!block.has_heading) return {};
    const std::string_view size = 2 * side > count ? "Majority" : 2 * side < count ? "Minority" : "Half";
    return {fmt::format("{}: {} of {}{}{}", size, side, count, is_one_of_several ? " in " + group.name : "",
                        is_from && !wall.is_both_ways ? ", cannot send across" : ""),
            2 * side > count ? Ink::good : Ink::refusing};
  };
  draw_ground(sheet, {area.x, area.y, x - 8 - area.x, area.height}, group, heading(on_left, from_is_left));
  draw_ground(sheet, {x + 8, area.y, area.right() - x - 8, area.height}, group,
              heading(count - on_left, !from_is_left));
  sheet.line({{x, area.y}, {x, area.bottom() - block.footer_height}}, {Ink::refusing}, kWallWidth).is_dashed = true;
  sheet.take({x - kWallWidth, area.y, 2 * kWallWidth, kLineHeight});
  return true;
}

// Where a wall is not straight, it surrounds the cards of its smaller side. Between whole groups it is on their link.
void draw_fences(const Drawing& drawing, const Wall& wall, bool is_drawn) {
  const std::vector<NodeId>& side = wall.from.size() <= wall.to.size() ? wall.from : wall.to;
  const auto is_one_group = [&](const std::vector<NodeId>& nodes) {
    return std::ranges::any_of(drawing.survey.groups, [&](const SceneGroup& group) {
      return std::ranges::is_permutation(group.nodes, nodes);
    });
  };
  if (is_one_group(wall.from) && is_one_group(wall.to)) return;
  for (const Block& block : drawing.plan.blocks) {
    if (is_drawn && division_of(block, wall)) continue;
    for (const Place& place : block.places) {
      if (!includes_all(side, place.nodes)) continue;
      Shape& fence = drawing.sheet.box(place.area.grown(4.5), kGroundRadius, tinted(Ink::refusing), {Ink::refusing});
      fence.stroke_width = 3;
      fence.is_dashed = true;
    }
  }
}

}  // namespace

bool is_walled(const Content& content, std::span<const NodeId> from, std::span<const NodeId> to) {
  return std::ranges::any_of(content.walls, [&](const Wall& wall) {
    return (includes_all(wall.from, from) && includes_all(wall.to, to)) ||
           (wall.is_both_ways && includes_all(wall.to, from) && includes_all(wall.from, to));
  });
}

Polyline up_to_wall(const Drawing& drawing, NodeId from, const Polyline& way) {
  double length = polylineLength(way) / 2;
  for (const Wall& wall : drawing.content.walls)
    if (const auto division = division_of(drawing.plan.blocks[drawing.plan.seats[index(from)].block], wall))
      length = gui::Divider{{division->x, 0}, {division->x, 1}}.crossing(way).value_or(length);
  return slice(way, 0, length);
}

void draw_grounds(const Drawing& drawing) {
  const std::vector<Wall>& walls = drawing.content.walls;
  std::vector<bool> is_drawn(walls.size());
  const bool has_several = std::ranges::count(drawing.survey.groups, true, &SceneGroup::are_peers) > 1;
  for (std::size_t i = 0; i < drawing.plan.blocks.size(); ++i) {
    const Block& block = drawing.plan.blocks[i];
    const SceneGroup& group = drawing.survey.groups[i];
    if (block.places.size() < 2) continue;
    std::size_t wall = 0;
    while (wall < walls.size() && !draw_divided(drawing.sheet, block, group, walls[wall], has_several)) ++wall;
    if (wall < walls.size())
      is_drawn[wall] = true;
    else
      draw_ground(drawing.sheet, block.area, group,
                  {!block.has_heading   ? ""
                   : group.kind.empty() ? group.name
                                        : fmt::format("{} ({})", group.name, group.kind)});
    if (const auto settings = drawing.content.settings.find(group.name); settings != drawing.content.settings.end())
      draw_group_settings(drawing.sheet, block, settings->second);
  }
  for (std::size_t wall = 0; wall < walls.size(); ++wall) draw_fences(drawing, walls[wall], is_drawn[wall]);
}

}  // namespace orrery::scene
