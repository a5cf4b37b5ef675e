// The size of a group's cards, and their arrangement within the group.
#pragma once

#include <cstdint>
#include <map>
#include <tuple>

#include "view/scene/plan.h"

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

// All that decides the geometry of a group. Nothing in it refers to a run.
struct BlockForm {
  std::size_t nodes = 0;
  Unfolding unfolding = Unfolding::folded;
  double columns = 1;                       // 0: a ring
  Vec2 card = {}, card_min = {}, gap = {};  // the heights are without dots
  double height_wanted = 0;
  double lane = 0, footer_height = 0, dot_pitch = 0;
  bool has_heading = false, reserves_dots = false, is_by_zone = false;
};

Block block_of(const SceneGroup& group, const BlockForm& form, Vec2 centre = {});
// The block's size, with room for the name of its zone.
Vec2 extent_of(const SceneGroup& group, const BlockForm& form);

// Refers to the survey, which must outlive it.
class BlockMaker {
 public:
  explicit BlockMaker(const Survey& survey) : survey_(survey) {}

  // `room` is that of the whole scene; without a height, the groups stack.
  BlockForm make(const SceneGroup& group, Unfolding unfolding, const Density& density, Vec2 room);
  double height_wanted_in(const SceneGroup& group, const BlockForm& form);

 private:
  // The largest over the places and samples. Without a width, the wanted width; otherwise the height at that width.
  double wanted(const SceneGroup& group, const std::vector<Place>& places, double width = 0);

  const Survey& survey_;
  std::map<std::tuple<std::string, std::size_t, double>, double> wanted_;
};

}  // namespace orrery::scene
