#include "view/stage_sides.h"

#include <map>

namespace orrery::view {

std::optional<LineSides> sidesOfLine(const LayoutInput& system, const std::vector<std::optional<Vec2>>& places,
                                     const Divider& line) {
  struct Count {
    std::size_t right = 0, left = 0;
  };
  std::map<std::string, Count> visible;  // by group
  Count all;
  for (std::size_t node = 0; node < system.nodes.size(); ++node)
    if (const auto& place = places[node]) {
      Count& count = visible[system.nodes[node].group];
      ++(line.isOnRight(*place) ? count.right : count.left);
      ++(line.isOnRight(*place) ? all.right : all.left);
    }
  if (all.right == 0 || all.left == 0) return std::nullopt;
  const auto isHiddenOnRight = [&](const std::string& group) {
    Count linked;
    for (const LayoutLink& link : system.links)
      if (link.from == group || link.to == group) {
        const Count other = visible[link.from == group ? link.to : link.from];
        linked = {linked.right + other.right, linked.left + other.left};
      }
    return linked.right == linked.left ? all.right >= all.left : linked.right > linked.left;
  };
  LineSides sides;
  for (std::size_t node = 0; node < system.nodes.size(); ++node) {
    const LayoutNode& one = system.nodes[node];
    const Count count = visible[one.group];
    const bool isSplit = count.right > 0 && count.left > 0;
    if (!isSplit && node > 0 && system.nodes[node - 1].group == one.group) continue;
    const auto& place = places[node];
    const bool isOnRight = place ? line.isOnRight(*place) : isHiddenOnRight(one.group);
    (isOnRight ? sides.right : sides.left).push_back(isSplit ? one.name : one.group);
  }
  return sides;
}

}  // namespace orrery::view
