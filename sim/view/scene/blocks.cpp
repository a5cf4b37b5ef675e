#include "view/scene/blocks.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "view/scene/card_drawing.h"

namespace orrery::scene {

namespace {

constexpr double kGridGap = 8, kHeadingHeight = 26, kZoneRoom = 32;
constexpr double kTitleRoomMax = kTitleWidthMax + 60;  // with the padding and the number of nodes
constexpr std::size_t kRingNodesMax = 10;

double rows_for(std::size_t count, double columns) { return std::ceil(static_cast<double>(count) / columns); }
double dots_across(const Place& place) {
  return std::max(1.0, std::floor((place.area.width - 2 * kCardPadding) / place.dot_pitch));
}

std::vector<Place> places_of(const SceneGroup& group, Unfolding unfolding) {
  if (group.nodes.size() > 1 && unfolding == Unfolding::folded)
    return {
        {group.with_zone(group.is_supervised ? group.title() : fmt::format("{} ×{}", group.title(), group.nodes.size()),
                         group.nodes),
         group.nodes}};
  std::vector<Place> places;
  for (std::size_t i = 0; i < group.nodes.size(); ++i) {
    if (unfolding != Unfolding::by_set || group.set_size == 0)
      places.push_back({group.nodes.size() == 1 && group.names[i] == group.name ? group.title() : group.names[i], {}});
    else if (i % group.set_size == 0)
      places.push_back({fmt::format("Set {}", places.size() + 1), {}});
    places.back().nodes.push_back(group.nodes[i]);
  }
  for (Place& place : places) place.title = group.with_zone(place.title, place.nodes);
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

// Two rows in reading order.
void arrange_in_ring(std::vector<Place>& places, Vec2 card, Vec2 gap) {
  const std::size_t above = places.size() / 2;
  for (std::size_t i = 0; i < places.size(); ++i) {
    const double column =
        i < above ? static_cast<double>(i) + (places.size() % 2 == 1 ? 0.5 : 0) : static_cast<double>(i - above);
    places[i].area = {column * (card.x + gap.x), i < above ? 0 : card.y + gap.y, card.x, card.y};
  }
}

bool has_dots(const SceneGroup& group, const Place& place) {
  return place.nodes.size() > 1 &&
         (group.interest > 0 ? place.nodes.size() > 4 || !group.is_uniform : !group.are_clients && !group.is_uniform);
}

void enclose(Block& block, double padding, double top) {
  for (Place& place : block.places) {
    place.area.x += padding;
    place.area.y += top;
    block.area.width = std::max(block.area.width, place.area.right() + padding);
    block.area.height = std::max(block.area.height, place.area.bottom() + padding + block.footer_height);
  }
}

// A ring leaves room for the messages among its cards.
bool wants_ring(const Survey& survey, const SceneGroup& group) {
  if (!survey.wish.empty() && survey.wish != "map") return survey.wish == "ring";
  return group.are_peers && group.set_size == 0 && survey.groups.size() <= 3 &&
         std::ranges::count(survey.groups, true, &SceneGroup::are_peers) == 1;
}

// Gives a form its columns and gaps, and lowers its cards until they fit. Each `as_` method is one arrangement.
struct CardPacking {
  BlockForm& form;
  const Density& density;
  std::size_t count;  // of the cards
  double dots;        // the height of a card's dots

  double card_height_in(double height) const {
    return std::floor(height / rows_for(count, form.columns) - form.gap.y) - dots;
  }

  void as_ring(double height, bool is_alone) const {
    form.columns = 0;
    form.card.y =
        std::max(kCardHeightMin, std::min(form.card.y, std::floor((height - 12 - density.gap * 0.6) / 2) - dots));
    form.gap = {density.gap * (is_alone && count <= 4 ? 1.5 : 0.45),
                std::clamp(height - 12 - 2 * (form.card.y + dots), 0.0, density.gap * 1.2)};
  }

  void as_stack(double height, const SceneGroup& group) const {
    form.gap = {kGridGap, group.are_peers || group.moves_data ? 26 : kGridGap};
    form.card.y = std::min(form.card.y, std::max(76.0, card_height_in(height + form.gap.y)));
  }

  void as_grid(double height, const SceneGroup& group, const std::string& wish) const {
    const auto all = static_cast<double>(count);
    // Data travels between the columns, or beside a single one.
    form.lane = group.moves_data && density.open_groups > 1 ? 56 : 0;
    form.gap = {kGridGap + form.lane, kGridGap};
    if (form.unfolding == Unfolding::by_node && group.set_size > 0) form.columns = static_cast<double>(group.set_size);
    if (wish == "row") form.columns = all;
    if (wish == "grid") form.columns = std::ceil(std::sqrt(all));
    while (form.columns < all && card_height_in(height) < std::min(form.card.y, density.crowded_height)) ++form.columns;
    form.card.y = std::max(kCardHeightMin, std::min(form.card.y, card_height_in(height)));
  }
};

}  // namespace

Rect Place::outline() const {
  return nodes.size() > 1 ? Rect{area.x, area.y - 4, area.width + 4, area.height + 4} : area;
}

double Place::dots_height() const { return dot_pitch > 0 ? dot_pitch * rows_for(nodes.size(), dots_across(*this)) : 0; }

Rect Place::dot(std::size_t number) const {
  const double across = dots_across(*this), row = std::floor(static_cast<double>(number) / across);
  return {area.x + kCardPadding + dot_pitch * (static_cast<double>(number) - row * across),
          area.y + kCardHeightMin + dot_pitch * row, dot_pitch * 0.7, dot_pitch * 0.7};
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

double BlockMaker::height_wanted_in(const SceneGroup& group, const BlockForm& form) {
  return wanted(group, places_of(group, form.unfolding), form.card.x);
}

BlockForm BlockMaker::make(const SceneGroup& group, Unfolding unfolding, const Density& density, Vec2 room) {
  const std::vector<Place> places = places_of(group, unfolding);
  const bool stacks = room.y == 0, has_parts = density.card_height > kCardHeightMin;
  BlockForm form{.nodes = group.nodes.size(),
                 .unfolding = unfolding,
                 .has_heading = has_parts,
                 .reserves_dots = has_dots(group, places.front()),
                 .is_by_zone = survey_.wish == "map"};
  Vec2& card = form.card;

  double title = 0;
  for (const Place& place : places)
    title = std::max(title, std::ceil(text_width(place.title, kStrong)) + 2 * kCardPadding);
  form.card_min = {std::clamp(title, 120.0, kTitleRoomMax), places.size() > 1 ? 60.0 : 52.0};
  card.x = std::max(std::clamp(wanted(group, places), density.card_width * 0.6, density.card_width),
                    std::min(title, kTitleRoomMax));
  const bool is_paired = stacks && places.size() > 1 && 2 * title + 3 * kGridGap <= room.x;
  if (stacks) card.x = std::min(card.x, std::floor(is_paired ? (room.x - 3 * kGridGap) / 2 : room.x - 2 * kGridGap));
  const auto members = static_cast<double>(places.front().nodes.size());
  if (form.reserves_dots && members > 60 && !stacks) card.x = std::max(card.x, density.card_width * 1.6);
  form.dot_pitch =
      std::clamp(std::floor(std::sqrt(card.x * density.card_height * 0.6 / members)), 2.0, has_parts ? 14.0 : 9.0);
  form.height_wanted = wanted(group, places, card.x);
  card.y = std::min(std::max(form.height_wanted, 56.0), density.card_height);
  if (places.size() == 1) return form;

  room.y -= (has_parts ? kHeadingHeight : kGridGap) + (group.home.empty() ? 0 : kZoneRoom);
  const CardPacking packing{form, density, places.size(), block_of(group, form).places.front().dots_height()};
  if (!stacks && places.size() <= kRingNodesMax && density.open_groups > 1 && wants_ring(survey_, group)) {
    packing.as_ring(room.y, survey_.groups.size() == 1);
    return form;
  }
  if (is_paired) form.columns = 2;
  if (const auto& settings = survey_.samples.front().settings; has_parts && settings.contains(group.name)) {
    const double width = card.x * (places.size() > 4 ? 2 : form.columns) - 8;
    Sheet scratch({});
    form.footer_height = draw_settings(scratch, settings.at(group.name), {0, 0, width, 64});
  }
  stacks ? packing.as_stack(kFirstScreen + room.y, group)
         : packing.as_grid(room.y - form.footer_height, group, survey_.wish);
  return form;
}

Block block_of(const SceneGroup& group, const BlockForm& form, Vec2 centre) {
  Block block{
      .places = places_of(group, form.unfolding), .is_ring = form.columns == 0, .footer_height = form.footer_height};
  std::vector<Place>& places = block.places;
  for (Place& place : places) {
    place.area.width = form.card.x;
    place.dot_pitch = form.reserves_dots || has_dots(group, place) ? form.dot_pitch : 0;
  }
  const double dots = places.front().dots_height();
  const Vec2 card{form.card.x, std::max(form.card.y + (form.reserves_dots ? dots : 0), kCardHeightMin + dots)};
  const bool has_zone_rows = form.columns > 1 && group.set_size == 0 &&
                             std::ranges::count(group.zones, group.zones[0]) % static_cast<int>(form.columns) == 0;
  if (form.is_by_zone || has_zone_rows)
    std::ranges::stable_sort(
        places, {}, [&](const Place& place) { return std::ranges::find(group.zones, group.zone_of(place.nodes[0])); });
  if (places.size() == 1) {
    block.area = places.front().area = {0, 0, card.x, card.y};
  } else {
    block.has_heading = form.has_heading;
    block.is_ring ? arrange_in_ring(places, card, form.gap)
                  : arrange_in_grid(block, card, form.columns, form.gap, form.is_by_zone && !has_zone_rows);
    enclose(block, block.is_ring ? 12 : kGridGap, form.has_heading ? kHeadingHeight : kGridGap);
    if (block.is_column) block.area.width += form.lane;
  }
  block.area.x = std::round(centre.x - block.area.width / 2);
  block.area.y = std::round(centre.y - block.area.height / 2);
  for (Place& place : places) {
    place.area.x += block.area.x;
    place.area.y += block.area.y;
  }
  return block;
}

Vec2 extent_of(const SceneGroup& group, const BlockForm& form) {
  const Rect area = block_of(group, form).area;
  return {area.width, area.height + (group.home.empty() ? 0 : kZoneRoom)};
}

}  // namespace orrery::scene
