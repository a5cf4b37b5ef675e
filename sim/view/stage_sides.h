// Which nodes a line drawn across the stage separates.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "view/geometry.h"
#include "view/layout_input.h"

namespace orrery::view {

// Selectors: the names of nodes, and of groups that are wholly on one side.
struct LineSides {
  std::vector<std::string> right, left;
};

// `places`: by node of the system; nothing for a hidden node, which joins the side of most nodes that it is linked to.
// Nothing if all visible nodes are on one side.
std::optional<LineSides> sidesOfLine(const LayoutInput& system, const std::vector<std::optional<Vec2>>& places,
                                     const Divider& line);

}  // namespace orrery::view
