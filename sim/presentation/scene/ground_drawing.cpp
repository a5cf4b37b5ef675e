#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "presentation/scene/card_drawing.h"
#include "presentation/scene/drawing.h"

namespace orrery::scene {

namespace {

constexpr double kGroundRadius = 12;

bool includes_all(const std::vector<NodeId>& side, std::span<const NodeId> nodes) {
  return std::ranges::all_of(nodes, [&](NodeId node) { return std::ranges::find(side, node) != side.end(); });
}

void draw_ground(Sheet& sheet, const Rect& area, const SceneGroup& group, const Text& heading) {
  sheet.box(area, kGroundRadius, tinted(heading.ink, is_emphasised(heading.ink) ? 0.08 : 0.06),
            tinted(heading.ink, 0.25));
  sheet.add_frame(area);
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

// Joins areas into larger rectangles wherever those cover nothing else.
std::vector<Rect> enclosures(std::vector<Rect> areas, const std::vector<Rect>& others) {
  for (std::size_t i = 0; i < areas.size(); ++i)
    for (std::size_t next = 0; next < areas.size(); ++next) {
      const Rect both = united(areas[i], areas[next]);
      if (next == i || std::ranges::any_of(others, [&](const Rect& other) { return other.overlaps(both); })) continue;
      areas[i] = both;
      areas.erase(areas.begin() + static_cast<std::ptrdiff_t>(next));
      return enclosures(std::move(areas), others);
    }
  return areas;
}

void draw_zones(const Drawing& drawing) {
  std::set<std::string> zones;
  std::vector<Rect> drawn;
  for (const SceneGroup& first : drawing.survey.groups) {
    if (first.home.empty() || !zones.insert(first.home).second) continue;
    std::vector<Rect> members, others = drawn;
    for (std::size_t i = 0; i < drawing.plan.blocks.size(); ++i) {
      const Rect& area = drawing.plan.blocks[i].area;
      const std::string& home = drawing.survey.groups[i].home;
      if (area.width > 0)
        (home == first.home ? members : others)
            .push_back(home.empty() ? area : Rect{area.x - 8, area.y - 21, area.width + 18, area.height + 30});
    }
    const std::int64_t hue = std::ssize(zones) - 1;
    for (const Rect& area : enclosures(members, others)) {
      drawn.push_back(area);
      drawing.sheet.box(area, kGroundRadius, {Ink::owner, hue, 0.09}, {Ink::owner, hue, 0.4});
      const std::string name = elided(first.home, area.width - 24, kStrong);
      drawing.sheet.text({area.x + 12, area.y + 9}, {name, Ink::text}, kStrong);
      drawing.sheet.take({area.x + 12, area.y, text_width(name, kStrong), kLineHeight});
    }
  }
}

const std::vector<NodeId>& smaller_side(const Wall& wall) {
  return wall.from.size() <= wall.to.size() ? wall.from : wall.to;
}

std::size_t members_on(const std::vector<NodeId>& side, const SceneGroup& group) {
  return std::ranges::count_if(side, [&](NodeId node) { return group.has(node); });
}

bool divides(const Wall& wall, const SceneGroup& group) {
  const std::size_t from = members_on(wall.from, group), to = members_on(wall.to, group);
  return from > 0 && to > 0 && from + to == group.nodes.size() && wall.from.size() + wall.to.size() > 2;
}

// The heading names both sides, in the colours of their grounds.
void draw_divided(Sheet& sheet, const Block& block, const SceneGroup& group, const Wall& wall, const Content& content) {
  const std::size_t count = group.nodes.size(), inside = members_on(smaller_side(wall), group);
  const auto running_on = [&](bool is_from) -> std::size_t {
    return std::ranges::count_if(is_from ? wall.from : wall.to, [&](NodeId node) {
      return group.has(node) && content.nodes[index(node)].state.fact != Fact::down;
    });
  };
  const auto heading = [&](std::size_t side, bool is_from) {
    if (2 * side > count && 2 * running_on(is_from) <= count)
      return fmt::format("Only {} of {} up", running_on(is_from), count);
    return fmt::format("{}: {} of {}{}",
                       2 * side > count   ? "Majority"
                       : 2 * side < count ? "Minority"
                                          : "Half",
                       side, count, is_from && !wall.is_both_ways ? ", cannot send across" : "");
  };
  const bool is_from_inside = &smaller_side(wall) == &wall.from;
  const std::string outer = heading(count - inside, !is_from_inside);
  draw_ground(sheet, block.area, group, {outer, 2 * running_on(!is_from_inside) > count ? Ink::good : Ink::quiet});
  const double x = block.area.x + text_width(outer, kStrong) + 28;
  const std::string inner = clauses_within(heading(inside, is_from_inside), block.area.right() - 8 - x, kStrong);
  const Rect line{x, block.area.y + 5, text_width(inner, kStrong), kLineHeight};
  sheet.text({x, line.centre().y}, {inner, Ink::refusing}, kStrong);
  sheet.take(line);
}

// A wall between neighbouring cards marks neither side, since either may be the healthy one.
void draw_border(Sheet& sheet, const std::vector<Rect>& inside, const std::vector<Rect>& outside) {
  for (const Rect& one : inside)
    for (const Rect& other : outside) {
      if (!one.grown(24).overlaps(other) || (one.x != other.x && one.y != other.y)) continue;
      const Vec2 middle = united(one, other).centre();
      const Vec2 half = one.y == other.y ? Vec2{0, one.height / 2} : Vec2{one.width / 2, 0};
      sheet.line({middle - half, middle + half}, {Ink::refusing}, 4).is_dashed = true;
    }
}

}  // namespace

bool is_walled(const Content& content, std::span<const NodeId> from, std::span<const NodeId> to) {
  return std::ranges::any_of(content.walls, [&](const Wall& wall) {
    return (includes_all(wall.from, from) && includes_all(wall.to, to)) ||
           (wall.is_both_ways && includes_all(wall.to, from) && includes_all(wall.from, to));
  });
}

bool is_fence(const Drawing& drawing, const Wall& wall, const SceneGroup& group) {
  const bool concerns_all = wall.from.size() + wall.to.size() == drawing.content.nodes.size();
  return members_on(smaller_side(wall), group) > 0 &&
         (divides(wall, group) || (concerns_all && !wall.is_of_zones && drawing.survey.groups.size() > 2));
}

void draw_fences(const Drawing& drawing) {
  for (const Wall& wall : drawing.content.walls)
    for (std::size_t i = 0; i < drawing.plan.blocks.size(); ++i) {
      if (!is_fence(drawing, wall, drawing.survey.groups[i])) continue;
      std::vector<Rect> inside, outside;
      for (const Place& place : drawing.plan.blocks[i].places)
        (includes_all(smaller_side(wall), place.nodes) ? inside : outside).push_back(place.area);
      if (wall.is_of_zones && !drawing.plan.blocks[i].is_ring) {
        draw_border(drawing.sheet, inside, outside);
        continue;
      }
      const double side = drawing.plan.blocks[i].is_ring ? 8 : 4;
      for (const Rect& area : enclosures(inside, outside)) {
        Shape& fence = drawing.sheet.box({area.x - side, area.y - 3, area.width + 2 * side, area.height + 3 + side},
                                         kGroundRadius, tinted(Ink::refusing, 0.12), {Ink::refusing});
        fence.stroke_width = 3;
        fence.is_dashed = true;
      }
    }
}

void draw_grounds(const Drawing& drawing) {
  const std::vector<Wall>& walls = drawing.content.walls;
  draw_zones(drawing);
  for (std::size_t i = 0; i < drawing.plan.blocks.size(); ++i) {
    const Block& block = drawing.plan.blocks[i];
    const SceneGroup& group = drawing.survey.groups[i];
    if (block.places.size() < 2) continue;
    const auto wall = std::ranges::find_if(walls, [&](const Wall& one) { return divides(one, group); });
    if (wall != walls.end() && group.are_peers && group.set_size == 0 && block.has_heading)
      draw_divided(drawing.sheet, block, group, *wall, drawing.content);
    else
      draw_ground(drawing.sheet, block.area, group,
                  {!block.has_heading   ? ""
                   : group.kind.empty() ? group.name
                                        : fmt::format("{} ({})", group.name, group.kind)});
    if (const auto settings = drawing.content.settings.find(group.name); settings != drawing.content.settings.end())
      draw_group_settings(drawing.sheet, block, settings->second);
  }
}

}  // namespace orrery::scene
