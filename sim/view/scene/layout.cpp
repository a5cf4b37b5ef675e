#include "view/scene/layout.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>

#include <fmt/ranges.h>

#include "view/scene/grid_arrangement.h"

namespace orrery::scene {

namespace {

constexpr std::size_t kCardsMax = 16, kCardsOnRequestMax = 64;  // of one group
constexpr std::size_t kGridGroupsMin = 25;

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
constexpr Density kStacked{1, 300, 260, 0, 36, 3}, kReformed{1, 205, 260, 74, 72, 3},
    kOverflowing{1, 136, 76, 54, 48, 0}, kOnGrid{1, 176, 52, 52, 52, 0};

bool wants_to_open(const SceneGroup& group) {
  return group.interest > 0 && group.nodes.size() > 1 &&
         group.nodes.size() <= kCardsMax * std::max<std::size_t>(1, group.set_size);
}

std::string structure_text(const Survey& survey) {
  std::string text = survey.wish;
  for (const SceneGroup& group : survey.groups)
    text += fmt::format(" {}/{}/{}", group.name, group.home, group.is_hidden);
  std::set<std::pair<std::size_t, std::size_t>> links;
  for (const GroupLink& link : survey.links) links.insert(std::minmax({link.from, link.to}));
  return fmt::format("{} {}", text, links);
}

bool have_same_groups(const Survey& left, const Survey& right) {
  return std::ranges::equal(left.groups, right.groups, [](const SceneGroup& a, const SceneGroup& b) {
    return a.name == b.name && a.home == b.home && a.is_hidden == b.is_hidden && a.set_size == b.set_size;
  });
}

// Adds what another run of the same groups needs: its links, its open groups and room for its cards.
Survey merged_survey(Survey survey, const Survey& other) {
  for (std::size_t i = 0; i < survey.groups.size(); ++i) {
    SceneGroup& group = survey.groups[i];
    group.interest = std::max(group.interest, other.groups[i].interest);
    group.moves_data |= other.groups[i].moves_data;
  }
  const auto ends = [](const GroupLink& link) { return std::minmax({link.from, link.to}); };
  for (const GroupLink& link : other.links)
    if (std::ranges::count(survey.links, ends(link), ends) == 0) survey.links.push_back(link);
  // A sample has its cards by node, so it fits only the same nodes.
  if (std::ranges::equal(survey.groups, other.groups, {}, &SceneGroup::nodes, &SceneGroup::nodes))
    survey.samples.insert(survey.samples.end(), other.samples.begin(), other.samples.end());
  return survey;
}

class Planner {
 public:
  Planner(const Survey& survey, const View& view, const std::string& focus)
      : survey_(survey), view_(view), focus_(focus), maker_(survey) {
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

  Layout best() {
    Vec2 size{std::max(view_.width, 100.0), std::max(view_.height, 50.0)};
    if (view_.height == 0) {
      consider({kStacked, 0}, {size.x, 0});
      return std::move(best_);
    }
    if (uses_grid()) {
      consider({kOnGrid, 0}, size);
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
  // A grid ignores zones, so it is used only if the scenario puts no group into one of several zones.
  bool uses_grid() const {
    return view_.height > 0 && shown_.size() >= kGridGroupsMin &&
           std::ranges::all_of(shown_, [&](std::size_t group) { return survey_.groups[group].home.empty(); });
  }

  Arrangement arrangement_of(const std::vector<Box>& boxes, Vec2 room, double gap) const {
    if (uses_grid()) return arrange_on_grid(boxes, links_, std::clamp(room.x / room.y, 1.0, 2.2), gap);
    return view_.height > 0 ? arrange(boxes, links_, room, gap) : stack(boxes, links_, room.x, gap);
  }

  Unfolding unfolding_of(const SceneGroup& group, const Density& density) const {
    if (const auto requested = requested_unfolding(group, view_)) return *requested;
    const bool is_long_stack = view_.height == 0 && shown_.size() > 4;
    if (is_long_stack && group.name != focus_ && (group.is_uniform || group.interest < 4)) return Unfolding::folded;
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
    Layout layout{.size = size, .scale = density.scale, .gap = density.gap, .is_grid = uses_grid()};
    layout.forms.resize(survey_.groups.size());
    layout.centres.resize(survey_.groups.size());
    const Vec2 margin{size.x >= 600 ? 22 / density.scale : size.y > 0 ? 6 : 12, uses_grid() ? 18.0 : 6.0};
    const Vec2 room{size.x / density.scale - 2 * margin.x, std::max(0.0, size.y / density.scale - 2 * margin.y)};
    double cost = choice.cost;
    std::vector<Box> boxes;
    for (const std::size_t number : shown_) {
      const SceneGroup& group = survey_.groups[number];
      const Unfolding unfolding = unfolding_of(group, density);
      Density own = density;
      // In a long stack, two minor cards share a row.
      if (size.y == 0 && shown_.size() > 3 && group.name != focus_ && unfolding == Unfolding::folded)
        own.card_width = std::floor((room.x - density.gap) / 2);
      const BlockForm& form = layout.forms[number] = maker_.make(group, unfolding, own, room);
      boxes.push_back({extent_of(group, form), group.home, saved_place(group, view_), group.name == focus_});
      cost += 4 * std::max(0.0, 1 - form.card.y / form.height_wanted) + (form.columns > 1 ? 0.7 : 0);
      if (unfolding == Unfolding::folded && wants_to_open(group)) cost += 0.3 * group.interest;
    }
    if (cost >= least_) return;
    const Arrangement arranged = arrangement_of(boxes, room, density.gap);
    if (!arranged.fits || cost + arranged.flaws >= least_) return;
    if (uses_grid()) layout.size.x = 2 * margin.x + std::ranges::max(arranged.areas, {}, &Rect::right).right();
    if (size.y == 0 || uses_grid())
      layout.size.y = 2 * margin.y + (boxes.empty() ? 0 : std::ranges::max(arranged.areas, {}, &Rect::bottom).bottom());
    for (std::size_t i = 0; i < shown_.size(); ++i) {
      BlockForm& form = layout.forms[shown_[i]];
      const Vec2 middle = arranged.areas[i].centre(), centre = (middle + margin) * density.scale;
      layout.centres[shown_[i]] = {centre.x / layout.size.x, centre.y / layout.size.y};
      // Single cards of one column have the same width.
      if (form.unfolding == Unfolding::folded)
        for (const Rect& other : arranged.areas)
          if (std::abs(other.centre().x - middle.x) < 1 && (uses_grid() || other.width <= density.card_width + 16))
            form.card.x = std::max(form.card.x, other.width);
    }
    least_ = cost + arranged.flaws;
    best_ = std::move(layout);
  }

  const Survey& survey_;
  const View& view_;
  const std::string& focus_;
  BlockMaker maker_;
  std::vector<std::size_t> shown_;  // groups
  std::vector<GroupLink> links_;    // by position in shown_
  Layout best_;
  double least_ = std::numeric_limits<double>::infinity();
};

}  // namespace

std::optional<Unfolding> requested_unfolding(const SceneGroup& group, const View& view) {
  const auto chosen = view.is_open.find(group.name);
  if (chosen == view.is_open.end() || group.nodes.size() == 1) return std::nullopt;
  return chosen->second && group.nodes.size() <= kCardsOnRequestMax ? Unfolding::by_node : Unfolding::folded;
}

std::optional<Vec2> saved_place(const SceneGroup& group, const View& view) {
  const auto found = view.places.find(group.name);
  return found == view.places.end() ? group.place : Vec2{found->second.first, found->second.second};
}

Layout layout_of(const Survey& survey, const View& view, const std::string& focus) {
  Layout layout = Planner(survey, view, focus).best();
  layout.structure = structure_text(survey);
  layout.focus = survey.focus;
  return layout;
}

std::array<Layout, 2> paired_layouts(const Survey& left, const Survey& right, Vec2 size) {
  const View view{size.x, size.y};
  if (left.groups.empty() || !have_same_groups(left, right)) return {layout_of(left, view), layout_of(right, view)};
  const bool is_right_larger = right.groups.back().nodes.back() > left.groups.back().nodes.back();
  const Layout common = layout_of(is_right_larger ? merged_survey(right, left) : merged_survey(left, right), view);
  std::array layouts{common, common};
  layouts[0].structure = structure_text(left);
  layouts[1].structure = structure_text(right);
  return layouts;
}

void reform(Layout& layout, const Survey& survey, std::size_t group, Unfolding unfolding) {
  layout.forms[group] = BlockMaker(survey).make(survey.groups[group], unfolding, kReformed,
                                                layout.size * (1 / layout.scale) - Vec2{24, 12});
}

Layout adapted(Layout layout, const Survey& survey) {
  if (layout.structure != structure_text(survey)) return layout_of(survey, {layout.size.x, layout.size.y});
  for (std::size_t i = 0; i < survey.groups.size(); ++i) {
    const SceneGroup& group = survey.groups[i];
    BlockForm& form = layout.forms[i];
    if (group.is_hidden) continue;
    if (form.nodes != group.nodes.size()) {
      const bool opens = wants_to_open(group) && (form.nodes == 1 || form.unfolding != Unfolding::folded);
      reform(layout, survey, i,
             !opens                    ? Unfolding::folded
             : group.nodes.size() <= 6 ? Unfolding::by_node
                                       : Unfolding::by_set);
    }
    // A single card grows downwards when it is drawn. Those of an open group cannot, so they get room for a new part.
    if (const double wanted = BlockMaker(survey).height_wanted_in(group, form);
        form.unfolding != Unfolding::folded && form.card.y >= form.height_wanted && wanted > 1.4 * form.card.y)
      form.card.y = form.height_wanted = wanted;
  }
  return layout;
}

}  // namespace orrery::scene
