#include "study/builder/kept_cards.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "scenario/document/yaml_nodes.h"
#include "scenario/read_choices.h"
#include "study/builder/part_form.h"

namespace orrery::builder {

namespace {

constexpr view::Vec2 kSingleCard{0.17, 0.24};

scene::Rect areaAround(view::Vec2 centre, view::Vec2 size) {
  return {centre.x - size.x / 2, centre.y - size.y / 2, size.x, size.y};
}

struct CardGraph {
  std::vector<std::string> groups;
  std::set<std::pair<std::string, std::string>> links;

  bool has(const std::string& group) const { return std::ranges::count(groups, group) > 0; }
  bool operator==(const CardGraph&) const = default;
};

CardGraph cardGraphOf(const YamlNode& root) {
  CardGraph graph;
  for (const ScenarioPart& part : partsOf(root)) {
    if (part.type == ScenarioPart::Type::group) graph.groups.push_back(part.name);
    if (part.type == ScenarioPart::Type::link) graph.links.emplace(part.link.from, part.link.target());
  }
  return graph;
}

// To the right of the groups that use it, and to the left of those that it uses.
view::Vec2 placeAmongNeighbours(const std::string& group, const CardGraph& graph, const CardAreas& cards) {
  constexpr view::Vec2 kColumn{0.25, 0};
  view::Vec2 sum{};
  double count = 0;
  for (const auto& [from, to] : graph.links) {
    const auto other = cards.find(from == group ? to : from);
    if ((from != group && to != group) || other == cards.end()) continue;
    sum = sum + other->second.centre() + kColumn * (to == group ? 1 : -1);
    ++count;
  }
  if (count > 0) return sum * (1 / count);
  view::Vec2 last{-kColumn.x, 0.5};
  for (const std::string& other : graph.groups)
    if (cards.contains(other)) last = cards.at(other).centre();
  return last + kColumn;
}

// The true size is known only after the run. These are usual ones. Instances stand in a ring among few cards.
scene::Rect newCardArea(const YamlNode& root, const std::string& group, view::Vec2 wish, const CardAreas& cards) {
  constexpr view::Vec2 kColumn{0.2, 0.5}, kRing{0.42, 0.5}, kRoomForLines{0.08, 0.1};
  const YamlNode* count = yaml_at(root, {"system", group, "count"});
  const view::Vec2 size = count == nullptr || count->text == "1" ? kSingleCard : cards.size() <= 2 ? kRing : kColumn;
  std::vector<scene::Rect> taken;
  taken.reserve(cards.size());
  for (const auto& [name, area] : cards) taken.push_back(area);
  // On a crowded stage, a tight place nearby is better than a free one far away. The scene then makes room.
  constexpr double kReach = 0.3;
  for (const double share : {1.0, 0.7, 0.45}) {
    const view::Vec2 room = (size + kRoomForLines) * share, centre = view::freePlace(wish, room, taken);
    const auto isCovered = [&](const scene::Rect& card) { return card.overlaps(areaAround(centre, room)); };
    if (std::hypot(centre.x - wish.x, (centre.y - wish.y) / 2) < kReach && std::ranges::none_of(taken, isCovered))
      return areaAround(centre, size);
  }
  return areaAround(view::freePlace(wish, size, taken), size);
}

}  // namespace

EditedText withCardsKept(const std::string& before, const std::string& edited, CardAreas shown,
                         std::optional<view::Vec2> wish) {
  const YamlNode root = parse_map(edited).value_or(empty_map());
  const CardGraph old = cardGraphOf(parse_map(before).value_or(empty_map())), graph = cardGraphOf(root);
  if (old == graph) return edited;
  EditedText text = with_edit(edited, [&](YamlNode& file) {
    for (const std::string& group : old.groups)
      if (!graph.has(group)) erase_at(file, {"show", "places", group});
  });
  std::erase_if(shown, [&](const auto& card) { return !graph.has(card.first); });
  // The picture may be older than the text.
  for (const std::string& group : graph.groups)
    if (const YamlNode* saved = yaml_at(root, {"show", "places", group}))
      if (const auto place = read_card_place(saved->text))
        shown.try_emplace(group, areaAround({place->first, place->second}, kSingleCard));
  // A whole system on an empty stage is arranged automatically.
  if (!text || (shown.empty() && graph.groups.size() > 1)) return text;
  CardPlaces places;
  for (const std::string& group : graph.groups) {
    if (yaml_at(root, {"show", "places", group}) != nullptr) continue;
    if (!old.has(group) && !shown.contains(group)) {
      const view::Vec2 near = std::exchange(wish, std::nullopt).value_or(placeAmongNeighbours(group, graph, shown));
      shown.emplace(group, newCardArea(root, group, near, shown));
    }
    if (shown.contains(group)) places[group] = {shown[group].centre().x, shown[group].centre().y};
  }
  return view::withPlaces(*text, places);
}

}  // namespace orrery::builder
