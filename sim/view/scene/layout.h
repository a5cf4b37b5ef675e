// The arrangement of a system, apart from the size of any view. It can outlive its run, so that cards stay where they
// are when a fault or a setting changes.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "view/scene/blocks.h"

namespace orrery::scene {

struct Layout {
  Vec2 size{1366, 460};  // for which it is searched: by default the stage on a laptop
  double scale = 1, gap = 0;
  std::string structure = {};         // the groups, zones and links that it is valid for
  std::string focus = {};             // the group that a stack shows on the first screen
  std::vector<BlockForm> forms = {};  // by group
  std::vector<Vec2> centres = {};     // by group, as shares of the size
  bool is_grid = false;               // lines run between its rows, so it keeps its height in a lower view
};

// The best for this view. Its size is larger than the view's if the system does not fit.
Layout layout_of(const Survey& survey, const View& view, const std::string& focus = {});
// The same arrangement for another run, or a new one if the structure differs.
Layout adapted(Layout layout, const Survey& survey);
// For two runs side by side, each in a view of this size. If they have the same groups, these get the same places.
std::array<Layout, 2> paired_layouts(const Survey& left, const Survey& right, Vec2 size);
// Gives a group a new form in its old place.
void reform(Layout& layout, const Survey& survey, std::size_t group, Unfolding unfolding);
// Nothing if the user has neither folded nor unfolded the group.
std::optional<Unfolding> requested_unfolding(const SceneGroup& group, const View& view);
std::optional<Vec2> saved_place(const SceneGroup& group, const View& view);

// Stretches the layout to the view, with the saved places. Cards shrink where room is short, but never change sides.
// Sets only the plan's scale, bounds and blocks.
Plan fitted(Layout layout, const Survey& survey, const View& view);

}  // namespace orrery::scene
