#include "view/scene/part_drawing.h"

#include <algorithm>
#include <cmath>
#include <span>

#include <fmt/format.h>

namespace orrery::scene {

namespace {

using PartType = Part::Type;
using ItemStyle = Item::Style;

constexpr double kCellHeight = 20, kCellGap = 3, kRowHeight = 25, kRingMin = 140, kRingMax = 176, kQueuePitch = 11;
constexpr double kChartMin = 20, kChartMax = 56, kChartWidth = 180;

Font font_of(const Text& text) { return is_emphasised(text.ink) ? kStrong : kBody; }
Colour accent_of(const Part& part) { return {is_emphasised(part.label.ink) ? part.label.ink : Ink::serving}; }
std::size_t times_within(double room, double each) { return static_cast<std::size_t>(std::max(0.0, room / each)); }

double cell_width(const Part& part) {
  double width = 14;
  for (const Item& item : part.items)
    if (!item.text.empty()) width = std::max({width, kCellHeight, std::ceil(text_width(item.text, kStrong)) + 8});
  return width;
}

double total_share(const Part& part) {
  double total = 0;
  for (const Item& item : part.items) total += item.share;
  return total > 0 ? total : 1;
}

// On at most two lines.
double draw_words(Sheet& sheet, const Text& text, const Rect& room) {
  const Font font = font_of(text);
  const std::size_t lines_max = std::min<std::size_t>(2, times_within(room.height, kLineHeight));
  for (std::string rest = text.text; !rest.empty(); rest = clauses_within(rest, text_width(rest, font) - 1, font)) {
    std::vector<std::string> lines = wrapped_lines(rest, room.width, font);
    if (const std::size_t comma = rest.find(", ");
        lines.size() == 2 && comma < lines[0].size() && text_width(rest.substr(comma + 2), font) <= room.width)
      lines = {rest.substr(0, comma + 1), rest.substr(comma + 2)};
    if (lines.size() > lines_max) continue;
    double height = 0;
    for (const std::string& line : lines) {
      sheet.text({room.x, room.y + height + kLineHeight / 2}, {line, text.ink}, font);
      height += kLineHeight;
    }
    return height;
  }
  return 0;
}

double draw_gauge(Sheet& sheet, const Part& part, const Rect& room) {
  Rect bar{room.x, room.y + 1, room.width, 6};
  sheet.box(bar, 3, tinted(Ink::quiet));
  bar.width = std::round(bar.width * std::clamp(part.value, 0.0, 1.0));
  if (bar.width > 0) sheet.box(bar, std::min(3.0, bar.width / 2), accent_of(part));
  return 8;
}

double draw_queue(Sheet& sheet, const Part& part, const Rect& room) {
  const std::size_t places = times_within(room.width, kQueuePitch), waiting = times_within(part.value, 1);
  for (std::size_t i = 0; i < std::min(places, std::max<std::size_t>(waiting, 6)); ++i) {
    Colour colour = i < waiting ? accent_of(part) : tinted(Ink::hairline, 0.7);
    // A longer queue fades out.
    if (waiting > places) colour.opacity = std::min(1.0, static_cast<double>(places - i) / 4);
    sheet.dot({room.x + 4 + kQueuePitch * static_cast<double>(i), room.y + 5}, 4, colour);
  }
  return 10;
}

double draw_cells(Sheet& sheet, std::span<const Item> items, double width, const Rect& room) {
  Rect cell{room.x, room.y + 1, width, kCellHeight};
  for (const Item& item : items) {
    if (cell.right() > room.right() + 0.01) cell = {room.x, cell.bottom() + kCellGap, width, kCellHeight};
    draw_item(sheet, item, cell);
    cell.x += width + kCellGap;
  }
  return cell.bottom() - room.y;
}

// Neighbours that look alike are joined if they are too thin to tell apart.
std::vector<Item> joined_items(const Part& part, double length) {
  const double thinnest = 4 * total_share(part) / length;
  std::vector<Item> joined;
  for (const Item& item : part.items) {
    if (joined.empty() || item.share >= thinnest || joined.back().colour != item.colour ||
        joined.back().style != item.style)
      joined.push_back(item);
    else
      joined.back() = {{}, item.colour, item.style, joined.back().share + item.share};
  }
  return joined;
}

double draw_bar(Sheet& sheet, const Part& part, const Rect& room) {
  const double unit = room.width / total_share(part), height = std::min(kCellHeight, room.height - 1);
  double x = room.x;
  for (const Item& item : joined_items(part, room.width)) {
    const double width = item.share * unit;
    if (width > 0)
      draw_item(sheet, item, {x, room.y + 1, width > 3 ? width - 1 : width, height}).size = width > 8 ? 2 : 0;
    x += width;
  }
  return height + 1;
}

double draw_rows(Sheet& sheet, const Part& part, const Rect& room) {
  const double pitch =
      std::clamp(room.height / static_cast<double>(std::max<std::size_t>(1, part.items.size())), 19.0, kRowHeight);
  std::size_t shown = times_within(room.height + 0.01, pitch);
  shown = shown >= part.items.size() ? part.items.size() : times_within(room.height - kLineHeight, pitch);
  Rect row{room.x, room.y + 1, room.width, pitch - 3};
  for (const Item& item : std::span(part.items).first(shown)) {
    const Colour colour = item.style == ItemStyle::lost ? Colour{Ink::refusing} : item.colour;
    if (const double filled = std::round(row.width * std::min(item.share, 1.0));
        filled > 0 && item.style != ItemStyle::hollow && item.style != ItemStyle::pending)
      sheet.box({row.x, row.y, filled, row.height}, std::min(5.0, filled / 2), {colour.ink, colour.index, 0.2});
    Shape& outline = sheet.box(row, 5, {}, {colour.ink, colour.index, 0.6});
    outline.is_dashed = item.style == ItemStyle::pending;
    outline.tip = item.tip;
    outline.subject = item.subject;
    std::string name = clauses_within(item.text, row.width - 12, kBody);
    if (name.empty()) name = elided(item.text, row.width - 12, kBody);
    sheet.text({row.x + 6, row.centre().y}, {name, item.style == ItemStyle::pending ? Ink::quiet : Ink::text});
    sheet.text({row.right() - 6, row.centre().y},
               {clauses_within(item.note, row.width - 18 - text_width(name, kBody), kStrong),
                colour.index == 0 ? colour.ink : Ink::text},
               kStrong, picture::Align::right);
    row.y += pitch;
  }
  const double height = pitch * static_cast<double>(shown);
  if (shown == part.items.size() || shown == 0) return height;
  return height + draw_words(sheet, {fmt::format("and {} more", part.items.size() - shown)},
                             {room.x, room.y + height, room.width, kLineHeight});
}

double draw_ring(Sheet& sheet, const Part& part, const Rect& room) {
  constexpr double kThickness = 24;
  const double diameter = std::min({room.width, room.height, kRingMax}), radius = (diameter - kThickness) / 2;
  const double around = view::kTurn * radius, total = total_share(part);
  const Vec2 centre{room.centre().x, room.y + diameter / 2};
  double turn = 0;
  for (const Item& item : joined_items(part, around)) {
    const double share = item.share / total, gap = share * around > 6 ? 0.75 / around : 0;
    Colour colour = item.style == ItemStyle::lost ? Colour{Ink::refusing} : item.colour;
    if (item.style == ItemStyle::pending || item.style == ItemStyle::hollow) colour.opacity = 0.35;
    Shape& arc = sheet.line({centre}, colour, kThickness);
    arc.form = picture::Form::arc;
    arc.size = radius;
    arc.from_turn = turn + gap;
    arc.to_turn = turn + share - gap;
    arc.tip = item.tip;
    arc.subject = item.subject;
    if (!item.text.empty() && share * around > kThickness && text_width(item.text, kStrong) < kThickness - 4) {
      // The disc lets renderers choose a text colour that shows on the arc.
      Shape& name = sheet.dot(centre + view::unitAt(view::kTurn * (turn + share / 2 - 0.25)) * radius, 10,
                              colour.opacity < 1 ? Colour{} : colour);
      name.text = item.text;
      name.is_bold = true;
    }
    turn += share;
  }
  const double inside = (diameter - 2 * kThickness) * 0.82;
  const std::vector<std::string> lines =
      wrapped_lines(clauses_within(part.label.text, 2.2 * inside, kStrong), inside, kStrong);
  Vec2 at{centre.x, centre.y - 7.5 * (static_cast<double>(lines.size()) - 1)};
  for (const std::string& line : lines) {
    sheet.text(at, {line, part.label.ink}, font_of(part.label), picture::Align::centre);
    at.y += 15;
  }
  return diameter;
}

double draw_chart(Sheet& sheet, const Part& part, const Rect& room) {
  const bool has_axis = !part.items.front().text.empty() && room.height >= kChartMin + kLineHeight;
  const double height = std::min(kChartMax, room.height - (has_axis ? kLineHeight : 0)), base = room.y + height;
  const double pitch = room.width / static_cast<double>(part.items.size());
  double x = room.x;
  for (const Item& item : part.items) {
    if (const double column = std::max(2.0, std::round((height - 2) * item.share)); item.share > 0)
      sheet.box({x, base - column, std::max(1.0, pitch - 1), column}, pitch > 5 ? 1.5 : 0, item.colour).tip = item.tip;
    x += pitch;
  }
  sheet.line({{room.x, base}, {room.right(), base}}, tinted(Ink::quiet, 0.5), 1);
  if (!has_axis) return height;
  sheet.text({room.x, base + 1 + kLineHeight / 2}, {part.items.front().text});
  sheet.text({room.right(), base + 1 + kLineHeight / 2}, {part.items.back().text}, kBody, picture::Align::right);
  return height + kLineHeight;
}

double height_min(PartType type) {
  if (type == PartType::text) return 0;
  if (type == PartType::chart) return kChartMin;
  return type == PartType::log || type == PartType::rows ? kCellHeight + 1 : type == PartType::gauge ? 8 : 10;
}

double draw_figure(Sheet& sheet, const Part& part, const Rect& room) {
  if (room.height < height_min(part.type)) return 0;
  const double width = cell_width(part);
  const std::size_t across = times_within(room.width + kCellGap, width + kCellGap);
  switch (part.type) {
    case PartType::text: return 0;
    case PartType::gauge: return draw_gauge(sheet, part, room);
    case PartType::queue: return draw_queue(sheet, part, room);
    case PartType::rows: return draw_rows(sheet, part, room);
    case PartType::chart: return draw_chart(sheet, part, room);
    case PartType::log:
      return draw_cells(sheet, std::span(part.items).last(std::min(across, part.items.size())), width, room);
    case PartType::owned:
      if (part.items.size() <= across * std::min<std::size_t>(2, times_within(room.height + 2, kCellHeight + kCellGap)))
        return part.items.empty() ? 0 : draw_cells(sheet, part.items, width, room);
      break;
    case PartType::bar:
    case PartType::ring: break;
  }
  return draw_bar(sheet, part, room);
}

}  // namespace

Shape& draw_item(Sheet& sheet, const Item& item, const Rect& area) {
  const bool is_solid = item.style == ItemStyle::solid, is_lost = item.style == ItemStyle::lost;
  const Colour colour = is_lost ? Colour{Ink::refusing} : item.colour;
  if (is_lost)
    sheet.line({{area.x + 1, area.bottom() - 1}, {area.right() - 1, area.y + 1}}, tinted(Ink::refusing, 0.55), 1.2);
  Shape& cell =
      is_solid
          ? sheet.box(area, 4,
                      {colour.ink, colour.index,
                       std::min(colour.opacity, colour.ink == Ink::owner || colour.ink == Ink::refusing ? 1 : 0.55)})
          : sheet.box(area, 4, is_lost ? tinted(Ink::refusing) : Colour{}, colour);
  cell.is_dashed = item.style == ItemStyle::pending;
  // Otherwise the narrow 1 could be the only number in a row of cells.
  const double width = std::max(text_width(item.text, kStrong), text_width("0", kStrong));
  if (area.height >= 16 && width + 7 <= area.width) cell.text = item.text;
  if (!is_solid) cell.text_colour = {colour.ink, colour.index};
  cell.is_bold = true;
  cell.tip = item.tip;
  cell.subject = item.subject;
  return cell;
}

double width_wanted(const Part& part) {
  if (part.type == PartType::ring) return kRingMax;
  double width = text_width(part.label.text, font_of(part.label));
  if (part.type == PartType::log || part.type == PartType::owned)
    return std::max(
        width, (cell_width(part) + kCellGap) *
                   static_cast<double>(std::min<std::size_t>(part.type == PartType::log ? 9 : 12, part.items.size())));
  if (part.type == PartType::chart) return std::max(width, kChartWidth);
  if (part.type == PartType::rows)
    for (const Item& item : part.items)
      width = std::max(width, text_width(item.text, kBody) + text_width(item.note, kStrong) + 24);
  return width;
}

double draw_part(Sheet& sheet, const Part& part, const Rect& room) {
  if (part.type == PartType::ring && std::min(room.width, room.height) >= kRingMin) return draw_ring(sheet, part, room);
  if (part.type == PartType::log && !part.label.text.empty() && part.label.text.size() <= 4) {
    if (room.height < height_min(part.type)) return 0;
    const double indent = std::max(24.0, text_width(part.label.text, kStrong) + 4);
    sheet.text({room.x, room.y + 1 + kCellHeight / 2}, part.label, font_of(part.label));
    return draw_figure(sheet, part, {room.x + indent, room.y, room.width - indent, room.height});
  }
  double above = draw_words(sheet, part.label, {room.x, room.y, room.width, room.height - height_min(part.type)});
  if (above == 0 && part.type != PartType::chart && !part.is_filler) above = draw_words(sheet, part.label, room);
  if (above == 0 && !part.label.text.empty()) return 0;
  return above + draw_figure(sheet, part, {room.x, room.y + above, room.width, room.height - above});
}

}  // namespace orrery::scene
