// Each pair of groups keeps apart along one axis, which does not depend on the view. So the axes are solved separately.
#include <algorithm>
#include <cmath>
#include <numeric>

#include "view/scene/layout.h"

namespace orrery::scene {

namespace {

using Axis = double Vec2::*;

struct FittedGroup {
  const SceneGroup* group;
  BlockForm form;
  Vec2 share;
  bool is_placed;  // by the user
  Vec2 size = extent_of(*group, form), centre = {};
};

// Negative along an axis on which the two overlap.
Vec2 clearance(const FittedGroup& a, const FittedGroup& b, Vec2 room) {
  return Vec2{std::abs(a.share.x - b.share.x) * room.x, std::abs(a.share.y - b.share.y) * room.y} -
         (a.size + b.size) * 0.5;
}

bool collides(const FittedGroup& one, const std::vector<FittedGroup>& all, Vec2 room, Vec2 gap) {
  return std::abs(one.share.x - 0.5) * room.x > (room.x - one.size.x) / 2 + 1 ||
         std::ranges::any_of(all, [&](const FittedGroup& other) {
           const Vec2 clear = clearance(one, other, room);
           return other.group != one.group && clear.x < gap.x && clear.y < gap.y;
         });
}

void move_to_free_spot(FittedGroup& one, const std::vector<FittedGroup>& all, Vec2 room) {
  constexpr int kSteps = 24;
  const Vec2 wish = one.share;
  FittedGroup tried = one;
  for (int column = 1; column < kSteps; ++column)
    for (int row = 0; row <= kSteps; ++row) {
      tried.share = {1.0 * column / kSteps, 0.5 + (1.0 * row / kSteps - 0.5) * (1 - (one.size.y + 12) / room.y)};
      if ((one.share == wish || norm(tried.share - wish) < norm(one.share - wish)) &&
          !collides(tried, all, room, {48, 24}))
        one.share = tried.share;
    }
}

struct Separation {
  std::size_t before, after;
  double gap;
};

// Each group's separations from earlier ones precede those from later ones. `stretch` applies to the gaps.
std::vector<Separation> separations(const std::vector<FittedGroup>& all, Axis axis, Vec2 room, double stretch,
                                    double gap) {
  std::vector<std::size_t> order(all.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_sort(order, {}, [&](std::size_t i) { return all[i].share.*axis; });
  const Vec2 least{std::min(gap, 36.0), std::min(gap / 4, 10.0)}, most{100, 40};
  std::vector<Separation> found;
  for (auto after = order.begin(); after != order.end(); ++after)
    for (auto before = order.begin(); before != after; ++before) {
      const Vec2 clear = clearance(all[*before], all[*after], room), both = all[*before].size + all[*after].size;
      const bool is_beside = clear.x >= 0 || clear.x / both.x > clear.y / both.y;
      if (is_beside != (axis == &Vec2::x)) continue;
      const double wanted = std::min(clear.*axis, most.*axis) * std::min(1.0, stretch);
      found.push_back({*before, *after, std::max(wanted, is_beside && clear.y > 8 ? 0 : least.*axis)});
    }
  return found;
}

// Sets the centres along one axis, and shrinks the cards of each row that is too long. Returns the length needed.
double spread(std::vector<FittedGroup>& all, const std::vector<Separation>& apart, Axis axis, double length,
              double margin) {
  using Centres = std::vector<double>;
  const auto half = [&](std::size_t i) { return all[i].size.*axis / 2; };
  const auto pushed_on = [&](Centres at) {
    for (std::size_t i = 0; i < at.size(); ++i) at[i] = std::max(at[i], margin + half(i));
    for (const auto& [a, b, gap] : apart) at[b] = std::max(at[b], at[a] + half(a) + gap + half(b));
    return at;
  };
  const auto pushed_back = [&](Centres at) {
    for (std::size_t i = 0; i < at.size(); ++i) at[i] = std::min(at[i], length - margin - half(i));
    for (auto one = apart.rbegin(); one != apart.rend(); ++one)
      at[one->before] = std::min(at[one->before], at[one->after] - half(one->after) - one->gap - half(one->before));
    return at;
  };
  for (bool has_shrunk = true; std::exchange(has_shrunk, false);) {
    const Centres earliest = pushed_on(Centres(all.size())), latest = pushed_back(Centres(all.size(), length));
    double excess = 0;
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (earliest[i] < latest[i] + 0.5) continue;
      excess = std::max(excess, earliest[i] - latest[i]);
      BlockForm& form = all[i].form;
      if (form.card.*axis <= form.card_min.*axis) continue;
      form.card.*axis -= std::ceil((form.card.*axis - form.card_min.*axis) / 24);
      if (form.gap.*axis > 28) form.gap.*axis *= 0.96;
      all[i].size = extent_of(*all[i].group, form);
      has_shrunk = true;
    }
    if (!has_shrunk) length += excess;
  }
  Centres wished;
  for (const FittedGroup& one : all) wished.push_back(one.share.*axis * length);
  const Centres late = pushed_back(pushed_on(wished)), early = pushed_on(pushed_back(wished));
  for (std::size_t i = 0; i < all.size(); ++i) all[i].centre.*axis = (early[i] + late[i]) / 2;
  return length;
}

}  // namespace

Plan fitted(Layout layout, const Survey& survey, const View& view) {
  std::vector<FittedGroup> all;
  for (std::size_t i = 0; i < survey.groups.size(); ++i) {
    const SceneGroup& group = survey.groups[i];
    if (group.is_hidden && !view.shows_hidden) continue;
    if (const auto wish = requested_unfolding(group, view); wish && wish != layout.forms[i].unfolding)
      reform(layout, survey, i, *wish);
    const auto saved = view.height > 0 ? saved_place(group, view) : std::nullopt;
    all.push_back({&group, layout.forms[i], saved.value_or(layout.centres[i]), saved.has_value()});
  }
  const auto room = [&] { return layout.size * (1 / layout.scale); };
  const auto is_crowded = [&](const FittedGroup& one) { return collides(one, all, room(), {}); };
  // An enlarged scene makes room by becoming smaller, before any card gives way.
  while (layout.scale > 1 &&
         std::ranges::any_of(all, [&](const auto& one) { return collides(one, all, room(), {32, 0}); }))
    layout.scale = std::max(1.0, layout.scale - 0.08);
  if (std::ranges::any_of(all, &FittedGroup::is_placed))
    for (FittedGroup& one : all)
      if (!one.is_placed && is_crowded(one)) move_to_free_spot(one, all, room());

  Vec2 size{view.width, view.height > 0 ? view.height : layout.size.y};
  if (layout.is_grid) size.y = std::max(size.y, layout.size.y);
  Plan plan{
      std::max(1.0, std::min(size.x / room().x, size.y / room().y)), {}, std::vector<Block>(survey.groups.size())};
  size = size * (1 / plan.scale);
  const auto across = separations(all, &Vec2::x, room(), size.x / room().x, layout.gap),
             down = separations(all, &Vec2::y, room(), size.y / room().y, layout.gap);
  plan.bounds.width = spread(all, across, &Vec2::x, size.x, view.width < 600 ? 6 : 12 / plan.scale);
  for (FittedGroup& one : all) {
    if (layout.is_grid) break;
    // Text wraps in a card that has become narrower.
    const double narrowing = layout.forms[one.group - survey.groups.data()].card.x / one.form.card.x;
    const double height = std::min(one.form.height_wanted * narrowing, one.form.card.y * narrowing * size.y / room().y);
    one.form.card.y = std::max(one.form.card.y, std::floor(height));
    one.size = extent_of(*one.group, one.form);
  }
  plan.bounds.height = spread(all, down, &Vec2::y, size.y, 6);
  for (const FittedGroup& one : all)
    plan.blocks[one.group - survey.groups.data()] = block_of(*one.group, one.form, one.centre);
  return plan;
}

}  // namespace orrery::scene
