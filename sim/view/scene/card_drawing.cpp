#include "view/scene/card_drawing.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "view/scene/part_drawing.h"

namespace orrery::scene {

namespace {

constexpr double kPartGap = 3, kCardRadius = 9, kBottomPadding = 6;

bool fits_below(const Part& heading, const Part& part, Rect room) {
  Sheet scratch({});
  const double used = draw_part(scratch, heading, room);
  room.height -= used + kPartGap;
  return used > 0 && draw_part(scratch, part, room) > 0;
}

// With the gap before it.
double title_tag_width(const Card& card) {
  return card.tag.text.empty() ? 0 : std::ceil(text_width(card.tag.text, kBody)) + 14;
}

// Returns the width that it takes.
double draw_title_tag(Sheet& sheet, const Card& card, Vec2 left, double room) {
  const double width = title_tag_width(card);
  if (width == 0 || width > room) return 0;
  const Rect area{left.x + 6, left.y - 9, width - 6, 18};
  sheet.box(area, 4, {card.tag.colour.ink, card.tag.colour.index, 0.3}, card.tag.colour);
  sheet.text(area.centre(), {card.tag.text, Ink::text}, kBody, picture::Align::centre);
  return width;
}

// Returns the height that it needs.
double draw_face(Sheet& sheet, const Rect& area, const std::string& title, const Card& card, double dots = 0) {
  const Rect inner{area.x + kCardPadding, area.y, area.width - 2 * kCardPadding, area.height - kBottomPadding};
  const Font font = text_width(title, kTitle) <= inner.width ? kTitle : kStrong;
  const double middle = area.y + std::min(17.0, area.height / 2);
  sheet.text({inner.x, middle},
             {elided(title, inner.width, font), card.state.ink == Ink::down ? Ink::quiet : Ink::text}, font);

  std::vector<const Part*> parts;
  const Part state_line{.label = card.state};
  double taken = text_width(title, font);
  taken += draw_title_tag(sheet, card, {inner.x + taken, middle}, inner.width - taken);
  const double beside = inner.width - taken - 2 * kPillPadding - 2;
  if (const std::string state = clauses_within(card.state.text, beside, kStrong); !state.empty()) {
    const double width = text_width(state, kStrong) + 2 * kPillPadding;
    sheet.pill({inner.right() + 3 - width, middle - kPillHeight / 2, width, kPillHeight}, {state},
               is_emphasised(card.state.ink) ? card.state.ink : Ink::quiet);
  } else if (!card.state.text.empty()) {
    parts.push_back(&state_line);
  }
  for (const Part& part : card.parts)
    if (!part.is_filler) parts.push_back(&part);

  double y = area.y + kCardHeightMin - 1 + dots;
  const auto add = [&](const Part& part, double bottom) {
    if (const double used = draw_part(sheet, part, {inner.x, y, inner.width, bottom - y}); used > 0)
      y += used + kPartGap;
  };
  Sheet scratch({});
  const bool has_tags = !card.settings.empty() && is_emphasised(card.settings.front().ink);
  const double tags =
      has_tags ? draw_settings(scratch, card.settings, {0, 0, inner.width, inner.bottom() - y}) + kPartGap : 0;
  bool is_section_shown = true;
  for (auto part = parts.begin(); part != parts.end(); ++part) {
    // A routine part leaves a line for each later warning.
    const auto warns = [](const Part* one) { return one->label.ink == Ink::refusing; };
    const auto warnings = is_emphasised((*part)->label.ink) ? 0 : std::count_if(part + 1, parts.end(), warns);
    const double bottom = inner.bottom() - tags - static_cast<double>(warnings) * (kLineHeight + kPartGap);
    if ((*part)->is_heading)
      is_section_shown = part + 1 != parts.end() &&
                         fits_below(**part, *part[1],
                                    {inner.x, y, inner.width, (warns(part[1]) ? inner.bottom() - tags : bottom) - y});
    if (is_section_shown || warns(*part)) add(**part, bottom);
  }
  const double footer = draw_settings(sheet, card.settings, {inner.x, y, inner.width, inner.bottom() - y});
  const double needed = y + footer + kBottomPadding - area.y;
  for (const Part& part : card.parts)
    if (part.is_filler) add(part, inner.bottom() - footer);
  return needed;
}

double tag_width(const Text& tag) { return std::ceil(text_width(tag.text, kStrong)) + 12; }

double draw_tags(Sheet& sheet, std::span<const Text> tags, const Rect& room) {
  constexpr double kHeight = 18, kGap = 3;
  constexpr std::int64_t kNavy = 11;  // the last hue that a shard would get
  std::vector<std::pair<Rect, const Text*>> placed;
  Rect next{room.x, kGap - 1, 0, kHeight};
  for (const Text& tag : tags) {
    next.width = tag_width(tag);
    if (next.right() > room.right()) next = {room.x, next.bottom() + kGap, next.width, kHeight};
    if (next.bottom() > room.height || next.width > room.width) break;
    placed.emplace_back(next, &tag);
    next.x = next.right() + kGap;
  }
  const double height = placed.empty() ? 0 : placed.back().first.bottom();
  for (const auto& [area, tag] : placed) {
    const Rect at{area.x, area.y + room.bottom() - height - 1, area.width, kHeight};
    sheet.box(at, 4, {tag->ink, kNavy, 0.13});
    sheet.text(at.centre(), {tag->text, Ink::text}, kStrong, picture::Align::centre);
  }
  return height;
}

void draw_dots(Sheet& sheet, const Place& place, const SceneGroup& group, const Content& content) {
  for (std::size_t i = 0; i < place.nodes.size(); ++i) {
    const NodeId node = place.nodes[i];
    const Text& state = content.nodes[index(node)].state;
    const Item& tag = content.nodes[index(node)].tag;
    const Rect area = place.dot(i);
    const Colour colour = is_emphasised(state.ink)     ? Colour{state.ink}
                          : state.fact == Fact::vacant ? tinted(Ink::quiet, 0.1)
                          : tag.text.empty()           ? tinted(Ink::serving, 0.55)
                                                       : tag.colour;
    // Squares are much faster to paint.
    Shape& dot =
        place.nodes.size() > 200 ? sheet.box(area, 0, colour) : sheet.dot(area.centre(), area.width / 2, colour);
    if (state.ink == Ink::down && state.fact != Fact::leaving) dot.symbol = picture::Symbol::cross;
    dot.subject.node = node;
    dot.tip = card_text(group.with_zone(group.name_of(node), {node}), {.state = state, .tag = tag});
  }
  const Rect last = place.dot(place.nodes.size() - 1);
  const std::string key = place.nodes.size() == group.set_size ? "replicas"
                          : group.is_supervised                ? "instances"
                                                               : "nodes";
  if (place.dot_pitch >= 14 && last.right() + 6 + text_width(key, kBody) <= place.area.right() - kCardPadding &&
      place.dots_height() == place.dot_pitch)
    sheet.text({last.right() + 6, last.centre().y}, {key});
}

}  // namespace

double draw_settings(Sheet& sheet, std::span<const Text> settings, const Rect& room) {
  if (!settings.empty() && is_emphasised(settings.front().ink)) return draw_tags(sheet, settings, room);
  constexpr double kRuleGap = 4, kLeading = 15;
  std::vector<std::string> lines;
  const auto height = [](std::size_t count) { return kRuleGap + kLeading * static_cast<double>(count); };
  for (const auto& [setting, ink, fact] : settings) {
    if (!lines.empty() && text_width(fmt::format("{} · {}", lines.back(), setting), kBody) <= room.width) {
      lines.back().append(" · ").append(setting);
      continue;
    }
    const std::vector<std::string> own = picture::wrapped_lines(setting, room.width);
    const auto is_whole = [&whole = setting](const std::string& line) { return whole.find(line) != std::string::npos; };
    if (own.size() <= 2 && height(lines.size() + own.size()) <= room.height && std::ranges::all_of(own, is_whole))
      lines.insert(lines.end(), own.begin(), own.end());
  }
  if (lines.empty()) return 0;
  double y = room.bottom() - height(lines.size()) + 1;
  sheet.line({{room.x, y}, {room.right(), y}}, tinted(Ink::quiet, 0.25), 1);
  y += kRuleGap + kLeading / 2;
  for (const std::string& line : lines) sheet.text({room.x, std::exchange(y, y + kLeading)}, {line, Ink::text});
  return height(lines.size());
}

double width_wanted(const std::string& title, const Card& card) {
  double width = text_width(title, kTitle) + title_tag_width(card);
  if (!card.state.text.empty()) width += text_width(card.state.text, kStrong) + 2 * kPillPadding + 6;
  for (const Part& part : card.parts)
    if (!part.is_filler) width = std::max(width, width_wanted(part));
  for (const Text& setting : card.settings)
    width = std::max(width, is_emphasised(setting.ink) ? tag_width(setting) : text_width(setting.text, kBody));
  return std::ceil(width) + 2 * kCardPadding;
}

double height_wanted(const std::string& title, const Card& card, double width) {
  Sheet scratch({});
  return draw_face(scratch, {0, 0, width, 1000}, title, card);
}

Card card_of(const Place& place, const SceneGroup& group, const Content& content) {
  if (place.nodes.size() == group.nodes.size()) {
    const auto found = content.groups.find(group.name);
    Card card = place.nodes.size() == 1         ? content.nodes[index(place.nodes.front())]
                : found == content.groups.end() ? Card{}
                                                : found->second;
    if (card.state.text.empty()) card.state.text = group.kind;
    if (const auto own = content.settings.find(group.name); own != content.settings.end()) card.settings = own->second;
    return card;
  }
  if (place.nodes.size() == 1) return content.nodes[index(place.nodes.front())];
  const auto ink = [&](NodeId node) { return content.nodes[index(node)].state.ink; };
  // The dots show the other members.
  const NodeId shown = std::ranges::min(place.nodes, {}, [&](NodeId node) {
    return ink(node) == Ink::in_charge ? 0 : ink(node) == Ink::down ? 3 : is_emphasised(ink(node)) ? 1 : 2;
  });
  Card card = content.nodes[index(shown)];
  card.state = ink(shown) == Ink::in_charge
                   ? Text{group.name_of(shown) + " leads"}
                   : Text{fmt::format("{} {}", group.name_of(shown), card.state.text), card.state.ink};
  for (const auto& [fact, words] : {std::pair(Fact::outage, " returns errors"), std::pair(Fact::down, " is down")}) {
    const auto hit =
        std::ranges::find(place.nodes, fact, [&](NodeId node) { return content.nodes[index(node)].state.fact; });
    if (hit != place.nodes.end() && *hit != shown)
      card.parts.insert(card.parts.begin(), {.label = {group.name_of(*hit) + words, Ink::refusing}});
  }
  return card;
}

void draw_place(Sheet& sheet, const Place& place, const SceneGroup& group, const Content& content) {
  const Card card = card_of(place, group, content);
  const Rect& area = place.area;
  const Ink ink = is_emphasised(card.state.ink) ? card.state.ink : card.harm;
  if (card.state.fact == Fact::vacant) {
    Shape& outline = sheet.box(area, kCardRadius, {}, tinted(Ink::quiet, 0.3));
    outline.is_dashed = true;
    outline.tip = card_text(place.title, card);
    outline.subject.node = place.nodes.front();
    if (!card.parts.empty()) return void(draw_face(sheet, area, place.title, card));
    sheet.text(area.centre(), {clauses_within(card.state.text, area.width - 4, kBody)}, kBody, picture::Align::centre);
    return;
  }
  if (place.nodes.size() > 1)
    sheet.box({area.x + 4, area.y - 4, area.width, area.height}, kCardRadius, {Ink::surface}, tinted(Ink::quiet, 0.3));
  else if (ink != Ink::down)
    sheet.box({area.x, area.y + 2, area.width, area.height}, kCardRadius, tinted(Ink::quiet, 0.12));
  Shape& face = sheet.box(area, kCardRadius, {ink == Ink::down ? Ink::hairline : Ink::surface},
                          is_emphasised(ink) ? Colour{ink} : tinted(Ink::quiet, 0.5));
  face.stroke_width = !is_emphasised(ink) ? 1 : ink == card.harm ? 2.6 : 1.8;
  face.is_dashed = ink == Ink::undecided || ink == Ink::down;
  face.tip = card_text(place.title, card);
  face.subject = place.nodes.size() > 1 ? Subject{"folded-group", group.name, place.nodes.front()}
                                        : Subject{.node = place.nodes.front()};
  draw_face(sheet, area, place.title, card, place.dots_height());
  if (place.dot_pitch > 0) draw_dots(sheet, place, group, content);
}

std::string card_text(const std::string& title, const Card& card) {
  std::string text = title;
  if (!card.tag.text.empty()) text.append(", ").append(card.tag.text);
  if (!card.state.text.empty()) text.append(": ").append(card.state.text);
  for (const Part& part : card.parts) {
    if (!part.label.text.empty()) text.append("; ").append(part.label.text);
    if (part.type != Part::Type::rows) continue;
    for (const Item& item : part.items)
      text.append("; ").append(item.text).append(item.note.empty() ? "" : " ").append(item.note);
  }
  for (const Text& setting : card.settings) text.append("; ").append(setting.text);
  return text;
}

}  // namespace orrery::scene
