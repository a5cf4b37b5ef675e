#include "view/thumbnail.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <set>

#include "run/run_file/sqlite.h"
#include "view/claim/framing.h"
#include "view/scene/sheet.h"
#include "view/scene/survey.h"

namespace orrery::scene {
namespace {

constexpr Rect kThumbnail{0, 0, 270, 160}, kMiniature{0, 2, 270, 90}, kCurve{3, 136, 264, 21};

// How much a moment has to show. Each kind of sight counts once, so a cause together with its effect scores highest.
double interest_of(const Content& content) {
  std::set<Condition::Rank> ranks;
  std::set<Ink> inks;
  for (const Condition& condition : content.conditions)
    if (condition.rank < Condition::Rank::steady) ranks.insert(condition.rank);
  for (const Card& card : content.nodes)
    if (is_emphasised(card.state.ink)) inks.insert(card.state.ink);
  const bool is_open = std::ranges::count(content.links, LinkNote::Switch::open, &LinkNote::breaker) > 0;
  return static_cast<double>(ranks.size() + inks.size() + 2 * inks.count(Ink::down) +
                             3 * ranks.count(Condition::Rank::loss)) +
         (is_open || !content.transfers.empty() || !content.walls.empty() ? 2 : 0);
}

// The claim's values as shares of the highest. A missing value repeats its neighbour.
std::vector<double> heights_of(const Claim& claim) {
  std::vector<double> heights(claim.values.size());
  std::optional<double> latest;
  for (std::size_t i = 0; i < heights.size() && !latest; ++i) latest = claim.shown(i);
  for (std::size_t i = 0; i < heights.size(); ++i)
    latest = heights[i] = claim.shown(i).value_or(latest.value_or(0)) - claim.late(i);
  const double highest = std::max(1e-12, std::ranges::max(heights));
  for (double& height : heights) height = std::max(0.0, height / highest);
  return heights;
}

// The position in the claim at which most is to be seen, and the figure is furthest from where it began.
std::size_t decisive_position(ContentReader& reader, const Claim& claim, const std::vector<double>& heights) {
  constexpr std::size_t kSamples = 30;
  run_file::FrameReader frames(reader.file());
  const std::size_t first = heights.size() / 12;
  std::pair<double, std::size_t> best;
  for (std::size_t i = first; i + 1 < heights.size(); i += 1 + heights.size() / kSamples) {
    const double change = claim.shown(i) ? 3 + 3 * std::abs(heights[i] - heights[first]) : 0;
    best = std::max(best, {interest_of(reader.at(frames.at(claim.time_of(i)))) + change, i});
  }
  return best.second;
}

// Groups stand in columns, by the longest way to them. Those that no data passes come last.
std::map<std::size_t, std::vector<const SceneGroup*>> miniature_columns(const Survey& survey) {
  constexpr std::size_t kLast = 1'000'000;
  std::vector<std::size_t> depths(survey.groups.size());
  std::vector<bool> has_data(depths.size());
  for (std::size_t round = 0; round < depths.size(); ++round)
    for (const GroupLink& link : survey.links) {
      if (!link.carries_data) continue;
      depths[link.to] = std::max(depths[link.to], depths[link.from] + 1);
      has_data[link.from] = has_data[link.to] = true;
    }
  std::map<std::size_t, std::vector<const SceneGroup*>> columns;
  for (std::size_t i = 0; i < depths.size(); ++i)
    if (!survey.groups[i].is_hidden)
      columns[has_data[i] ? depths[i] : kLast + (depths.size() <= 4 ? i : 0)].push_back(&survey.groups[i]);
  return columns;
}

// Peers stand in a ring and other nodes in a grid. Only the first nodes of a large group are placed.
void place_miniatures(const SceneGroup& group, const Rect& room, std::map<NodeId, Rect>& areas) {
  const int count = std::min(static_cast<int>(group.nodes.size()), group.are_clients ? 3 : 16);
  const bool is_ring = group.are_peers && count > 2 && count < 8 && room.width > 80 && room.height > 60;
  const int columns = std::min(count, static_cast<int>(std::ceil(count / std::max(1.0, std::floor(room.height / 17)))));
  const int rows = (count + columns - 1) / columns;
  const Vec2 pitch = is_ring ? Vec2{std::min(44.0, room.width / 3), 25}
                             : Vec2{std::min(58.0, room.width * 0.72 / columns), std::min(36.0, room.height / rows)};
  Vec2 size{std::max(3.0, pitch.x - 3), std::max(3.0, pitch.y - 4)};
  size.y = std::min(size.y, size.x * 0.85);
  if (is_ring && count > 5) size = size * 0.72;
  if (group.are_clients) size.x = size.y = std::min({size.x, size.y, 20.0});
  for (int i = 0; i < count; ++i) {
    const double angle = 2 * std::numbers::pi * i / count;
    const auto [column, row] = std::pair(i / rows, i % rows);
    const Vec2 offset = is_ring ? Vec2{std::sin(angle) * pitch.x * 1.05, -std::cos(angle) * (room.height / 2 - 11)}
                                : Vec2{(column - (columns - 1) / 2.0) * pitch.x, (row - (rows - 1) / 2.0) * pitch.y};
    const Vec2 corner = room.centre() + offset - size * 0.5;
    areas[group.nodes[i]] = {corner.x, corner.y, size.x, size.y};
  }
}

// A node in the colour of its state, with the latest of its items or the level of its gauge.
void draw_miniature(Sheet& sheet, const Rect& area, const Card& card) {
  const bool warns = std::ranges::any_of(card.parts, [](const Part& part) { return part.label.ink == Ink::refusing; });
  const Ink ink = is_emphasised(card.state.ink) ? card.state.ink : warns ? Ink::refusing : Ink::quiet;
  const double radius = std::min(area.width, area.height) / 4;
  const double corner = area.width == area.height ? 2 * radius : radius;  // a client is a disc
  if (card.state.fact == Fact::vacant) {
    sheet.box(area, corner, {}, tinted(Ink::quiet, 0.3)).is_dashed = true;
    return;
  }
  sheet.box(area, corner, {Ink::surface});
  Shape& face = sheet.box(area, corner, tinted(ink, ink == Ink::quiet ? 0.03 : 0.22), tinted(ink, 0.85));
  face.stroke_width = ink == Ink::quiet ? 1.2 : 2;
  face.is_dashed = ink == Ink::down;
  if (ink == Ink::down && card.state.fact != Fact::leaving)
    sheet.dot(area.centre(), std::max(3.0, radius), {Ink::refusing}).symbol = picture::Symbol::cross;
  const auto part =
      std::ranges::find_if(card.parts, [](const Part& one) { return !one.items.empty() || one.value > 0; });
  if (ink == Ink::down || part == card.parts.end() || area.width < 15 || corner > radius) return;
  Rect cell{area.x + 4, area.centre().y - radius * 0.8, 5, radius * 1.6};
  const double room = std::floor((area.width - 7) / 6);
  const double level = part->type == Part::Type::gauge ? std::ceil(part->value * room) : part->value;
  const double count = std::min(room, part->items.empty() ? level : static_cast<double>(part->items.size()));
  for (auto left = static_cast<int>(count); left > 0; --left, cell.x += 6) {
    const Item item = part->items.empty() ? Item{.colour = {warns ? ink : Ink::serving}} : part->items.end()[-left];
    const Colour colour = item.style == Item::Style::lost ? Colour{Ink::refusing} : item.colour;
    sheet.box(cell, 1.5, {colour.ink, colour.index, item.style == Item::Style::hollow ? 0.35 : 0.8});
  }
}

void draw_miniature_system(Sheet& sheet, const Survey& survey, const Content& content) {
  std::map<NodeId, Rect> areas;
  std::map<std::string, Vec2> centres;
  const auto columns = miniature_columns(survey);
  Rect room{0, 0, kMiniature.width / std::max(1.0, static_cast<double>(columns.size())), 0};
  for (const auto& [depth, groups] : columns) {
    const double pitch = (kMiniature.height + 14) / static_cast<double>(groups.size());
    room.y = kMiniature.y;
    room.height = pitch > 30 ? pitch - 14 : pitch;
    for (const SceneGroup* group : groups) {
      place_miniatures(*group, room, areas);
      centres[group->name] = room.centre();
      room.y += pitch;
    }
    room.x += room.width;
  }
  const auto join = [&](NodeId from, NodeId to, Colour colour, double width) {
    if (areas.contains(from) && areas.contains(to))
      sheet.line({areas[from].centre(), areas[to].centre()}, colour, width).is_dashed = colour.ink == Ink::refusing;
  };
  for (const GroupLink& link : survey.links)
    join(survey.groups[link.from].nodes.front(), survey.groups[link.to].nodes.front(), tinted(Ink::quiet, 0.25), 1.2);
  const double width = std::clamp(14.0 / static_cast<double>(content.traffic.size() + 1), 0.8, 3.0);
  for (const Traffic& one : content.traffic)
    join(one.from, one.to, one.failing > one.rate / 5 ? Colour{Ink::refusing} : tinted(Ink::serving, 0.6), width);
  for (const Transfer& one : content.transfers) join(one.from, one.to, one.item.colour, 5);
  for (const auto& [node, area] : areas) draw_miniature(sheet, area, content.nodes[index(node)]);
  for (const Wall& wall : content.walls)
    for (const NodeId node : wall.from.size() <= wall.to.size() ? wall.from : wall.to)
      if (areas.contains(node))
        sheet.box(areas[node].grown(3), 8, tinted(Ink::refusing), {Ink::refusing}).is_dashed = true;
  for (const LinkNote& note : content.links) {
    if (note.breaker == LinkNote::Switch::none || !centres.contains(note.from) || !centres.contains(note.to)) continue;
    const Vec2 at = (centres[note.from] + centres[note.to]) * 0.5;
    const bool is_closed = note.breaker == LinkNote::Switch::closed;
    const Colour colour{is_closed ? Ink::good : Ink::refusing};
    sheet.dot(at, 9, {Ink::surface});
    sheet.line({at - Vec2{9, 0}, at + Vec2{8, is_closed ? 0.0 : -13.0}}, colour, 3);
    for (const double side : {-9.0, 9.0}) sheet.dot(at + Vec2{side, 0}, 3.5, colour);
  }
  for (const auto& [depth, groups] : columns)
    for (const SceneGroup* group : groups) {
      double bottom = 0;
      for (const NodeId node : group->nodes) bottom = std::max(bottom, areas[node].bottom());
      const double middle = centres[group->name].x, length = text_width(group->name, kBody);
      if (groups.size() > 3 || length > room.width) continue;
      sheet.box({middle - length / 2, bottom + 2, length, 12}, 3, {Ink::surface});
      sheet.text({middle, bottom + 8}, {group->name}, kBody, picture::Align::centre);
    }
}

void draw_miniature_claim(Sheet& sheet, const Reading& reading, const std::vector<double>& heights,
                          std::size_t position) {
  const Ink ink = is_emphasised(reading.ink) ? reading.ink : Ink::serving;
  const double indent = text_width(reading.value, kTitle) + 5, y = kCurve.y - 13;
  std::string caption = clauses_within(reading.caption, kThumbnail.width - indent, kBody);
  if (caption.empty() && !reading.caption.empty())
    caption = picture::wrapped_lines(reading.caption, kThumbnail.width - indent - 14).front() + " …";
  sheet.text({0, y}, {reading.value, ink}, kTitle);
  sheet.text({indent, y + 0.5}, {caption});
  Polyline curve(heights.size());
  for (std::size_t i = 0; i < curve.size(); ++i)
    curve[i] = {kCurve.x + kCurve.width * static_cast<double>(i) / static_cast<double>(curve.size()),
                kCurve.bottom() - kCurve.height * heights[i]};
  sheet.line(curve, {ink}, 1.5);
  curve.insert(curve.end(), {{curve.back().x, kCurve.bottom()}, {kCurve.x, kCurve.bottom()}});
  sheet.line(curve, {}, 0).fill = tinted(ink);
  sheet.dot(curve[position], 3.5, {ink}).stroke = {Ink::surface};
}

}  // namespace

picture::Diagram thumbnail_of(const std::string& path, const std::function<bool()>& goes_on) try {
  const auto file = run_file::RunFile::open(path);
  const auto claim = read_claim(path, nullptr, goes_on);
  if (!file || !claim || claim->values.empty() || !goes_on()) return {};
  ContentReader reader(*file);
  if (reader.scenario() == nullptr || !goes_on()) return {};
  const std::vector<double> heights = heights_of(*claim);
  const std::size_t position = decisive_position(reader, *claim, heights);
  const Instant time = claim->time_of(position);
  const Content content = reader.at(run_file::FrameReader(*file).at(time));
  Sheet sheet(kThumbnail);
  draw_miniature_system(sheet, survey_of(*reader.scenario(), &*file), content);
  draw_miniature_claim(sheet, reading_at(*claim, time), heights, position);
  picture::Diagram diagram = sheet.finish(1);
  diagram.summary = headline_of(reader, content);
  return diagram;
} catch (const SqliteError&) {
  return {};
}

}  // namespace orrery::scene
