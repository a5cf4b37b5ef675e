// Arranges boxes in columns within a fixed area, so that data flows to the right on short lines that cross nothing.
// Layered layouts such as Graphviz's grow with the longest path. Here the area is given, so a long chain must turn
// back.
#pragma once

#include <vector>

#include "presentation/scene/sheet.h"
#include "presentation/scene/survey.h"

namespace orrery::scene {

struct Arrangement {
  std::vector<Rect> areas = {};
  bool fits = false;
  double flaws = 0;  // lines that run backwards, cross, or meet a box; about 1 or 2 each
};

// The same input gives the same result. `gap` is the least distance of two columns.
Arrangement arrange(const std::vector<Vec2>& sizes, const std::vector<GroupLink>& links, Vec2 room, double gap);
// One below the other, in the order in which data flows.
Arrangement stack(const std::vector<Vec2>& sizes, const std::vector<GroupLink>& links, double width);

}  // namespace orrery::scene
