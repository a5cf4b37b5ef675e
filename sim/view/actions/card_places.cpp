#include "view/actions/card_places.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "scenario/document/yaml_nodes.h"

namespace orrery::view {

EditedText withPlaces(const std::string& text, const CardPlaces& places) {
  const auto percent = [](double share) { return std::round(1000 * std::clamp(share, 0.0, 1.0)) / 10; };
  if (places.empty()) return text;
  return with_edit(text, [&](YamlNode& root) {
    for (const auto& [group, at] : places)
      node_made_at(root, YamlPath{"show", "places", group}) =
          text_node(fmt::format("{:g}% {:g}%", percent(at.first), percent(at.second)));
  });
}

Vec2 freePlace(Vec2 wish, Vec2 size, std::span<const scene::Rect> cards) {
  constexpr int kSteps = 50;
  const auto inside = [&](Vec2 at) {
    return Vec2{std::clamp(at.x, size.x / 2, 1 - size.x / 2), std::clamp(at.y, size.y / 2, 1 - size.y / 2)};
  };
  const auto cost = [&](Vec2 at) {
    double overlap = 0;
    for (const scene::Rect& card : cards)
      overlap += std::max(0.0, (size.x + card.width) / 2 - std::abs(at.x - card.centre().x)) *
                 std::max(0.0, (size.y + card.height) / 2 - std::abs(at.y - card.centre().y));
    // A stage is about twice as wide as high.
    return std::pair(overlap, std::hypot(2 * (at.x - wish.x), at.y - wish.y));
  };
  Vec2 best = inside(wish);
  for (int column = 0; column <= kSteps; ++column)
    for (int row = 0; row <= kSteps; ++row)
      if (const Vec2 at = inside({1.0 * column / kSteps, 1.0 * row / kSteps}); cost(at) < cost(best)) best = at;
  return best;
}

}  // namespace orrery::view
