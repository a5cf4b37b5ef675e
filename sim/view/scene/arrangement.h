// Arranges boxes in columns within a fixed area, so that data flows to the right on short lines that cross nothing.
// Layered layouts such as Graphviz's grow with the longest path. Here the area is given, so a long chain must turn
// back.
#pragma once

#include <vector>

#include "view/scene/plan.h"

namespace orrery::scene {

struct Box {
  Vec2 size;
  std::string zone;  // boxes of one zone stand together; may be empty
  std::optional<Vec2> saved_place;
  bool is_focus;
};

struct Arrangement {
  std::vector<Rect> areas = {};
  bool fits = false;
  double flaws = 0;  // lines that run backwards, cross, or meet a box; about 1 or 2 each
};

// The same input gives the same result. `gap` is the least distance of two columns.
Arrangement arrange(const std::vector<Box>& boxes, const std::vector<GroupLink>& links, Vec2 room, double gap);
// In rows of one or two, in the order of their saved places or of the flow of data. The focus is on the first screen.
Arrangement stack(const std::vector<Box>& boxes, const std::vector<GroupLink>& links, double width, double gap);

}  // namespace orrery::scene
