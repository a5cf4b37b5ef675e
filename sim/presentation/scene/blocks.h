// The size of a group's cards, and their arrangement within the group.
#pragma once

#include <cstdint>
#include <map>
#include <tuple>

#include "presentation/scene/plan.h"

namespace orrery::scene {

// How generously a scene is laid out.
struct Density {
  double scale = 1;
  double card_width = 0, card_height = 0;  // at most
  double crowded_height = 0;               // a group gets another column before its cards become lower than this
  double gap = 0;                          // between columns of groups, at least
  std::size_t open_groups = 0;             // at most
};

enum class Unfolding : std::uint8_t { folded, by_set, by_node };

// Refers to the survey, which must outlive it.
class BlockMaker {
 public:
  explicit BlockMaker(const Survey& survey) : survey_(survey) {}

  // With its corner at the origin. `room` is that of the whole scene; without a height, the groups stack.
  Block make(const SceneGroup& group, Unfolding unfolding, const Density& density, Vec2 room);
  // The share of the cards' wanted height that the block does not give them.
  double shortfall(const SceneGroup& group, const Block& block);

 private:
  // The largest over the places and samples. Without a width, the wanted width; otherwise the height at that width.
  double wanted(const SceneGroup& group, const std::vector<Place>& places, double width = 0);

  const Survey& survey_;
  std::map<std::tuple<std::string, std::size_t, double>, double> wanted_;
};

}  // namespace orrery::scene
