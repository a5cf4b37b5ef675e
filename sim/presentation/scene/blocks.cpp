#include "presentation/scene/blocks.h"

#include <algorithm>
#include <cmath>
#include <span>

#include <fmt/format.h>

#include "presentation/scene/card_drawing.h"

namespace orrery::scene {

namespace {

constexpr double kGridGap = 8, kHeadingHeight = 26;
constexpr std::size_t kRingNodesMax = 10;

double rows_for(std::size_t count, double columns) { return std::ceil(static_cast<double>(count) / columns); }
double dots_across(const Place& place) {
  return std::max(1.0, std::floor((place.area.width - 2 * kCardPadding) / place.dot_pitch));
}

std::vector<Place> places_of(const SceneGroup& group, Unfolding unfolding) {
  if (group.nodes.size() > 1 && unfolding == Unfolding::folded)
    return {{fmt::format("{} ×{}", group.name, group.nodes.size()), group.nodes}};
  std::vector<Place> places;
  for (std::size_t i = 0; i < group.nodes.size(); ++i) {
    if (unfolding != Unfolding::by_set || group.set_size == 0)
      places.push_back({group.names[i], {}});
    else if (i % group.set_size == 0)
      places.push_back({fmt::format("Set {}", places.size() + 1), {}});
    places.back().nodes.push_back(group.nodes[i]);
  }
  return places;
}

void arrange_in_grid(Block& block, Vec2 card, double columns, Vec2 gap, bool by_column) {
  const double run = by_column ? rows_for(block.places.size(), columns) : columns;
  for (std::size_t i = 0; i < block.places.size(); ++i) {
    double row = std::floor(static_cast<double>(i) / run), column = static_cast<double>(i) - row * run;
    if (by_column) std::swap(row, column);
    block.places[i].area = {column * (card.x + gap.x), row * (card.y + gap.y), card.x, card.y};
  }
  block.is_column = columns == 1;
}

// Clockwise in two rows. Returns the right end.
double arrange_in_ring(std::span<Place> places, double left, Vec2 card, Vec2 gap) {
  const std::size_t above = places.size() / 2, below = places.size() - above;
  const double pitch = card.x + gap.x, lower = (card.y + gap.y) * (above == 0 ? 0.5 : 1);
  for (std::size_t i = 0; i < places.size(); ++i) {
    const double column =
        i < above ? static_cast<double>(i) + (below > above ? 0.5 : 0) : static_cast<double>(places.size() - 1 - i);
    places[i].area = {left + column * pitch, i < above ? 0 : lower, card.x, card.y};
  }
  return left + pitch * static_cast<double>(below);
}

void enclose(Block& block, double padding, double top) {
  for (Place& place : block.places) {
    place.area.x += padding;
    place.area.y += top;
    block.area.width = std::max(block.area.width, place.area.right() + padding);
    block.area.height = std::max(block.area.height, place.area.bottom() + padding + block.footer_height);
  }
}

}  // namespace

Rect Place::outline() const {
  return nodes.size() > 1 ? Rect{area.x, area.y - 4, area.width + 4, area.height + 4} : area;
}

double Place::dots_height() const { return dot_pitch > 0 ? dot_pitch * rows_for(nodes.size(), dots_across(*this)) : 0; }

Rect Place::dot(std::size_t number) const {
  const double across = dots_across(*this), row = std::floor(static_cast<double>(number) / across);
  return {area.x + kCardPadding + dot_pitch * (static_cast<double>(number) - row * across),
          area.bottom() - 5 - dots_height() + dot_pitch * row, dot_pitch * 0.7, dot_pitch * 0.7};
}

double BlockMaker::wanted(const SceneGroup& group, const std::vector<Place>& places, double width) {
  const auto [known, is_new] = wanted_.try_emplace({group.name, places.size(), width}, 0);
  if (!is_new) return known->second;
  for (const Content& sample : survey_.samples)
    for (const Place& place : places) {
      const Card card = card_of(place, group, sample);
      known->second = std::max(known->second,
                               width > 0 ? height_wanted(place.title, card, width) : width_wanted(place.title, card));
    }
  return known->second;
}

double BlockMaker::shortfall(const SceneGroup& group, const Block& block) {
  const Place& place = block.places.front();
  return std::max(0.0, 1 - (place.area.height - place.dots_height()) / wanted(group, block.places, place.area.width));
}

Block BlockMaker::make(const SceneGroup& group, Unfolding unfolding, const Density& density, Vec2 room) {
  const std::string& wish = survey_.wish;
  Block block{.places = places_of(group, unfolding)};
  std::vector<Place>& places = block.places;
  for (Place& place : places) place.title = group.with_zone(place.title, place.nodes);
  const bool stacks = room.y == 0, has_parts = density.card_height > kCardHeightMin;

  double title = 0;
  for (const Place& place : places)
    title = std::max(title, std::ceil(text_width(place.title, kStrong)) + 2 * kCardPadding);
  Vec2 card{
      std::max(std::clamp(wanted(group, places), density.card_width * 0.6, density.card_width), std::min(title, 240.0)),
      0};
  const bool is_paired = stacks && places.size() > 2 && 2 * title + 3 * kGridGap <= room.x;
  if (stacks) card.x = std::min(card.x, std::floor(is_paired ? (room.x - 3 * kGridGap) / 2 : room.x - 2 * kGridGap));
  if (const auto count = static_cast<double>(places.front().nodes.size());
      count > 1 && (group.interest > 0 ? count > 4 || !group.is_uniform : !group.are_clients && !group.is_uniform)) {
    if (count > 60 && !stacks) card.x = std::max(card.x, density.card_width * 1.6);
    for (Place& place : places) {
      place.area.width = card.x;
      place.dot_pitch =
          std::clamp(std::floor(std::sqrt(card.x * density.card_height * 0.6 / count)), 2.0, has_parts ? 14.0 : 9.0);
    }
  }
  const double dots = places.front().dots_height();
  card.y = std::min(std::max(wanted(group, places, card.x), 56.0), density.card_height) + dots;
  if (places.size() == 1) {
    block.area = places.front().area = {0, 0, card.x, card.y};
    return block;
  }

  block.has_heading = has_parts;
  const double top = has_parts ? kHeadingHeight : kGridGap;
  if (wish == "map")
    std::ranges::sort(places, {},
                      [&](const Place& place) { return std::pair(group.zone_of(place.nodes[0]), place.nodes[0]); });
  const auto stays_connected = [&](const Place& place) {
    return std::ranges::count(group.cut_off, place.nodes[0]) == 0;
  };
  // The sides of a partition stand apart, so that a straight wall divides them.
  const auto rest = group.are_peers && group.set_size == 0
                        ? std::stable_partition(places.begin(), places.end(), stays_connected)
                        : places.end();
  const bool suits_ring = group.are_peers && group.set_size == 0 && survey_.groups.size() <= 3 &&
                          std::ranges::count(survey_.groups, true, &SceneGroup::are_peers) == 1 &&
                          density.open_groups > 1;
  block.is_ring = !stacks && places.size() <= kRingNodesMax &&
                  (wish == "ring" ? density.open_groups > 1 : suits_ring && (wish.empty() || wish == "map"));
  if (block.is_ring) {
    card.y = std::max(kCardHeightMin, std::min(card.y, std::floor((room.y - top - 12 - density.gap * 0.6) / 2)));
    const Vec2 gap{density.gap * (survey_.groups.size() == 1 && places.size() <= 4 ? 1.5 : 0.45),
                   std::clamp(room.y - top - 12 - 2 * card.y, 0.0, density.gap * 1.2)};
    const double left = arrange_in_ring({places.begin(), rest}, 0, card, gap);
    arrange_in_ring({rest, places.end()}, left + 20, card, gap);
    enclose(block, 12, top);
    return block;
  }
  if (const auto rows = static_cast<double>(rest - places.begin());
      rest != places.end() && rows <= 4 && (is_paired || (!stacks && survey_.groups.size() <= 3 && wish.empty()))) {
    // One column on each side of the wall.
    constexpr double kWallRoom = 34;
    if (stacks)
      card.x = std::min(card.x, std::floor((room.x - kWallRoom) / 2 - kGridGap));
    else
      card.y = std::max(kCardHeightMin, std::min(card.y, std::floor((room.y - top) / rows - kGridGap)));
    for (auto place = places.begin(); place != places.end(); ++place) {
      const auto row = static_cast<double>(place - (place < rest ? places.begin() : rest));
      place->area = {place < rest ? 0 : card.x + kWallRoom, row * (card.y + (stacks ? 44 : kGridGap)), card.x, card.y};
    }
    enclose(block, kGridGap, top);
    return block;
  }
  const auto count = static_cast<double>(places.size());
  if (const auto settings = survey_.samples.front().settings.find(group.name);
      has_parts && settings != survey_.samples.front().settings.end()) {
    Sheet scratch({});
    block.footer_height = draw_settings(scratch, settings->second, {0, 0, card.x * (count > 4 ? 2 : 1) - 8, 64});
    if (!stacks) room.y -= block.footer_height;
  }
  double columns = is_paired ? 2 : 1;
  if (!stacks) {
    if (unfolding == Unfolding::by_node && group.set_size > 0) columns = static_cast<double>(group.set_size);
    if (wish == "row" || wish == "grid") columns = wish == "row" ? count : std::ceil(std::sqrt(count));
    const auto height = [&] { return std::floor((room.y - top) / rows_for(places.size(), columns) - kGridGap); };
    while (columns < count && height() < std::min(card.y, density.crowded_height + dots)) ++columns;
    card.y = std::max(kCardHeightMin + dots, std::min(card.y, height()));
  }
  // Data travels between the columns, or beside a single one.
  const double lane = group.moves_data && !stacks && density.open_groups > 1 ? 56 : 0;
  arrange_in_grid(block, card, columns,
                  {kGridGap + lane, stacks && (group.are_peers || group.moves_data) ? 48 : kGridGap}, wish == "map");
  enclose(block, kGridGap, top);
  if (columns == 1) block.area.width += lane;
  return block;
}

}  // namespace orrery::scene
