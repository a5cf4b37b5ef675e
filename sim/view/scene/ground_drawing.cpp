#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "view/scene/card_drawing.h"
#include "view/scene/drawing.h"

namespace orrery::scene {

namespace {

constexpr double kGroundRadius = 12;

void draw_ground(const Drawing& drawing, const Rect& area, const SceneGroup& group, const std::string& heading) {
  Sheet& sheet = drawing.sheet;
  sheet.box(area, kGroundRadius, tinted(Ink::quiet, 0.06), tinted(Ink::quiet, 0.25));
  sheet.add_frame(area);
  const std::string text = clauses_within(heading, area.width - 24, kStrong);
  const Rect line{area.x + 12, area.y + 5, text_width(text, kStrong), kLineHeight};
  const auto is_covered = [&](const Fence& fence) {
    return std::ranges::any_of(fence.labels,
                               [&](const Fence::Label& label) { return label.area.grown(4).overlaps(line); });
  };
  if (text.empty() || std::ranges::any_of(drawing.fences, is_covered) || !sheet.is_clear(line.grown(-2))) return;
  Shape& handle = sheet.box(line, 0, {});
  handle.subject = {"open-group", group.name, group.nodes.front()};
  handle.tip = "Fold " + group.name;
  sheet.text({line.x, line.centre().y}, {text}, kStrong);
  sheet.take(line);
  const auto status = drawing.content.headings.find(group.name);
  if (status == drawing.content.headings.end()) return;
  const std::string shown = clauses_within(status->second.text, area.right() - line.right() - 16, kStrong);
  const Rect after{line.right() + 8, line.y, text_width(shown, kStrong), line.height};
  if (shown.empty() || !sheet.is_free(after.grown(-2)) || !sheet.is_clear(after.grown(-2))) return;
  sheet.text({after.x, after.centre().y}, {shown, is_emphasised(status->second.ink) ? status->second.ink : Ink::text},
             kStrong);
  sheet.take(after);
}

// As far to the right as a wall and its labels allow.
std::optional<Rect> room_in_heading(const Sheet& sheet, const Rect& ground, double width) {
  for (Rect line{ground.right() - 12 - width, ground.y + 5, width, kLineHeight}; line.x >= ground.x + 12; line.x -= 8)
    if (const Rect padded{line.x - 12, line.y + 2, width + 18, kLineHeight - 4};
        sheet.is_free(padded) && sheet.is_clear(padded))
      return line;
  return std::nullopt;
}

void draw_group_settings(Sheet& sheet, const Block& block, std::span<const Text> settings) {
  const Rect inner = block.area.grown(-12);
  if (block.footer_height > 0) {
    const Rect footer{inner.x, block.area.bottom() - 5 - block.footer_height, inner.width, block.footer_height};
    if (!sheet.is_free(footer.grown(-2)) || !sheet.is_clear(footer.grown(-3))) return;
    draw_settings(sheet, settings, footer);
    return sheet.take(footer);
  }
  for (; block.has_heading && !settings.empty(); settings = settings.first(settings.size() - 1)) {
    std::string text;
    for (const Text& setting : settings) text.append(text.empty() ? "" : " · ").append(setting.text);
    const std::optional<Rect> line = room_in_heading(sheet, block.area, text_width(text, kBody));
    if (!line) continue;
    sheet.text({line->right(), line->centre().y}, {text, Ink::text}, kBody, picture::Align::right);
    return sheet.take(*line);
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

}  // namespace

void draw_grounds(const Drawing& drawing) {
  draw_zones(drawing);
  for (std::size_t i = 0; i < drawing.plan.blocks.size(); ++i) {
    const Block& block = drawing.plan.blocks[i];
    const SceneGroup& group = drawing.survey.groups[i];
    if (block.places.size() < 2) continue;
    draw_ground(drawing, block.area, group,
                !block.has_heading                          ? ""
                : group.kind.empty() || group.is_supervised ? group.title()
                                                            : fmt::format("{} ({})", group.title(), group.kind));
    if (const auto settings = drawing.content.settings.find(group.name); settings != drawing.content.settings.end())
      draw_group_settings(drawing.sheet, block, settings->second);
  }
}

}  // namespace orrery::scene
