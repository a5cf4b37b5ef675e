#include "presentation/scene/plan.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "presentation/scene/arrangement.h"
#include "presentation/scene/blocks.h"

namespace orrery::scene {

namespace {

constexpr std::size_t kCardsMax = 16, kCardsOnRequestMax = 64;  // of one group

struct Choice {
  Density density;
  double cost;  // in the unit of Arrangement::flaws
};
constexpr Choice kChoices[] = {
    {{1.5, 260, 280, 92, 130, 4}, 0},   {{1.34, 250, 280, 92, 100, 4}, 0.1}, {{1.25, 215, 280, 84, 76, 4}, 0.4},
    {{1.17, 250, 280, 80, 92, 4}, 0.5}, {{1.17, 190, 280, 76, 66, 4}, 0.9},  {{1.09, 240, 280, 76, 80, 4}, 1},
    {{1, 260, 280, 76, 84, 4}, 1.5},    {{1.09, 200, 260, 76, 70, 1}, 1.8},  {{1, 205, 260, 74, 72, 3}, 2},
    {{1, 176, 200, 54, 66, 1}, 3.2},    {{1, 152, 130, 54, 54, 1}, 5},       {{1, 136, 100, 54, 48, 1}, 8},
    {{1, 176, 150, 54, 60, 0}, 9},      {{1, 136, 76, 54, 48, 0}, 12},       {{1, 124, 56, 54, 36, 0}, 20},
    {{1, 70, 30, 30, 18, 2}, 200},      {{1, 56, 30, 30, 14, 0}, 200.5},
};
constexpr Density kStacked{1, 260, 260, 0, 0, 3}, kOverflowing{1, 136, 76, 54, 48, 0};

class Planner {
 public:
  Planner(const Survey& survey, const View& view) : survey_(survey), view_(view), maker_(survey) {
    for (std::size_t i = 0; i < survey.groups.size(); ++i)
      if (view.shows_hidden || !survey.groups[i].is_hidden) shown_.push_back(i);
    const auto position = [&](std::size_t group) {
      return static_cast<std::size_t>(std::ranges::find(shown_, group) - shown_.begin());
    };
    for (const GroupLink& link : survey.links)
      if (std::max(position(link.from), position(link.to)) < shown_.size())
        // A background job stands behind the groups that it works on.
        links_.push_back(link.is_background ? GroupLink{position(link.to), position(link.from), true, true}
                                            : GroupLink{position(link.from), position(link.to), link.carries_data});
  }

  Plan best() {
    Vec2 size{std::max(view_.width, 100.0), std::max(view_.height, 50.0)};
    if (view_.height == 0) {
      consider({kStacked, 0}, {size.x, 0});
      return std::move(best_);
    }
    // A view that is larger than a laptop's shows the same scene larger.
    const double zoom = std::max(1.0, std::min(size.x / 1440, size.y / 540));
    // A large system has few details, so its cards can be narrow and still enlarged.
    for (const double scale : {1.25, 1.17, 1.09})
      if (survey_.is_large() && size.x >= 1000)
        consider({{scale * zoom, 172, 152, 54, 38, 1}, 6 * (1.25 - scale)}, size);
    for (Choice choice : kChoices) {
      choice.density.scale *= zoom;
      if (choice.cost < least_ && (size.x >= 1000 || choice.density.scale < 1.2)) consider(choice, size);
    }
    while (std::isinf(least_)) consider({kOverflowing, 0}, size = size * 1.3);
    return std::move(best_);
  }

 private:
  static bool wants_to_open(const SceneGroup& group) {
    return group.interest > 0 && group.nodes.size() > 1 &&
           group.nodes.size() <= kCardsMax * std::max<std::size_t>(1, group.set_size);
  }

  Unfolding unfolding_of(const SceneGroup& group, const Density& density) const {
    if (const auto chosen = view_.is_open.find(group.name); chosen != view_.is_open.end())
      return chosen->second && group.nodes.size() <= kCardsOnRequestMax ? Unfolding::by_node : Unfolding::folded;
    const auto ahead = std::ranges::count_if(shown_, [&](std::size_t number) {
      const SceneGroup& other = survey_.groups[number];
      return wants_to_open(other) &&
             std::pair(other.interest, group.nodes[0]) > std::pair(group.interest, other.nodes[0]);
    });
    if (!wants_to_open(group) || static_cast<std::size_t>(ahead) >= density.open_groups) return Unfolding::folded;
    return density.open_groups > 1 && group.nodes.size() <= 6 ? Unfolding::by_node : Unfolding::by_set;
  }

  void consider(const Choice& choice, Vec2 size) {
    const Density& density = choice.density;
    Plan plan{density.scale,
              {0, 0, size.x / density.scale, size.y / density.scale},
              std::vector<Block>(survey_.groups.size())};
    const Vec2 margin{size.x < 600 && size.y > 0 ? 6 : 22 / density.scale, 6};
    const Vec2 room{plan.bounds.width - 2 * margin.x, std::max(0.0, plan.bounds.height - 2 * margin.y)};
    double cost = choice.cost;
    std::vector<Vec2> sizes;
    for (const std::size_t number : shown_) {
      const SceneGroup& group = survey_.groups[number];
      const Block& block = plan.blocks[number] = maker_.make(group, unfolding_of(group, density), density, room);
      sizes.push_back({block.area.width, block.area.height});
      cost += 4 * maker_.shortfall(group, block);
      if (block.places.size() == 1 && wants_to_open(group)) cost += 0.3 * group.interest;
      if (block.places.size() > 1 && !block.is_column && !block.is_ring) cost += 0.7;
    }
    if (cost >= least_) return;
    const Arrangement arranged = size.y > 0 ? arrange(sizes, links_, room, density.gap) : stack(sizes, links_, room.x);
    if (!arranged.fits || cost + arranged.flaws >= least_) return;
    for (std::size_t i = 0; i < shown_.size(); ++i) {
      Block& block = plan.blocks[shown_[i]];
      // Single cards of one column have the same width.
      const double middle = arranged.areas[i].centre().x;
      if (block.places.size() == 1)
        for (const Rect& other : arranged.areas)
          if (std::abs(other.centre().x - middle) < 1 && other.width <= density.card_width + 16)
            block.area.width = block.places[0].area.width = std::max(block.area.width, other.width);
      block.area.x = std::round(middle - block.area.width / 2 + margin.x);
      block.area.y = std::round(arranged.areas[i].y + margin.y);
      for (Place& place : block.places) {
        place.area.x += block.area.x;
        place.area.y += block.area.y;
      }
      if (size.y == 0) plan.bounds.height = std::max(plan.bounds.height, block.area.bottom() + margin.y);
    }
    least_ = cost + arranged.flaws;
    best_ = std::move(plan);
  }

  const Survey& survey_;
  const View& view_;
  BlockMaker maker_;
  std::vector<std::size_t> shown_;  // groups
  std::vector<GroupLink> links_;    // by position in shown_
  Plan best_;
  double least_ = std::numeric_limits<double>::infinity();
};

// Spreads the lines on one side of a block, in the order of their other ends. Side 0 is above and below.
void add_joints(Plan& plan, const Survey& survey, std::size_t group, int side) {
  const Block& block = plan.blocks[group];
  std::vector<std::tuple<double, std::size_t, bool>> ends;
  int with_data = 0;
  for (const GroupLink& link : survey.links) {
    const std::size_t other = link.from == group ? link.to : link.from;
    if ((link.from != group && link.to != group) || plan.blocks[other].places.empty()) continue;
    const Rect& area = plan.blocks[other].area;
    if (side != (area.x > block.area.right() ? 1 : area.right() < block.area.x ? -1 : 0)) continue;
    ends.emplace_back(area.centre().y, other, link.carries_data);
    with_data += link.carries_data ? 1 : 0;
  }
  std::ranges::sort(ends);
  const bool fans = side != 0 && !survey.is_large() &&
                    (block.is_ring || (block.is_column && with_data == 1 && block.places.size() <= 6));
  const auto count = static_cast<double>(ends.size());
  const double pitch = side == 0 ? 0
                       : fans && block.is_column
                           ? (block.area.height - 24) / std::max(1.0, count - 1)
                           : std::min(block.area.height / (count + 1), block.places.size() > 1 ? 40.0 : 16.0);
  double offset = -pitch * (count - 1) / 2;
  for (const auto& [y, other, carries_data] : ends) {
    const double shift = fans && carries_data && block.is_column ? 0 : offset;
    plan.joints[{group, other}] = {{block.area.x, block.area.y + std::max(0.0, 2 * shift), block.area.width,
                                    block.area.height - 2 * std::abs(shift)},
                                   fans && carries_data};
    offset += pitch;
  }
}

}  // namespace

const Place* Plan::place_of(NodeId node) const {
  if (index(node) >= seats.size()) return nullptr;
  const Seat& seat = seats[index(node)];
  return blocks[seat.block].places.empty() ? nullptr : &blocks[seat.block].places[seat.place];
}

Rect Plan::spot_of(NodeId node) const {
  const Place& place = *place_of(node);
  return place.dot_pitch > 0 ? place.dot(index(node) - index(place.nodes.front())) : place.area;
}

Plan plan_of(const Survey& survey, const View& view) {
  Plan plan = Planner(survey, view).best();
  std::vector<Rect> cards;
  for (std::size_t block = 0; block < plan.blocks.size(); ++block) {
    plan.seats.insert(plan.seats.end(), survey.groups[block].nodes.size(), {block});
    const std::vector<Place>& places = plan.blocks[block].places;
    for (std::size_t place = 0; place < places.size(); ++place) {
      const Rect inside = places[place].area.grown(-1);  // positions are rounded
      ORRERY_CHECK(plan.blocks[block].area.contains({inside.x, inside.y}) &&
                       plan.blocks[block].area.contains({inside.right(), inside.bottom()}),
                   "a card to lie within its group");
      ORRERY_CHECK(std::ranges::none_of(cards, [&](const Rect& card) { return card.overlaps(inside); }),
                   "no card to overlap another");
      cards.push_back(places[place].area);
      for (const NodeId node : places[place].nodes) plan.seats[index(node)].place = place;
    }
  }
  for (std::size_t group = 0; group < plan.blocks.size(); ++group)
    for (const int side : {-1, 0, 1}) add_joints(plan, survey, group, side);
  for (const GroupLink& link : survey.links)
    if (plan.joints[{link.to, link.from}].fans || plan.blocks[link.from].is_ring)
      plan.joints[{link.from, link.to}].fans = false;
  plan.router = Router(plan.bounds, std::move(cards));
  return plan;
}

}  // namespace orrery::scene
