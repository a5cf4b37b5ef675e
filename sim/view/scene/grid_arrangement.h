// Arranges many boxes. arrange() judges the whole picture after each change, so with dozens of boxes it can try too
// few. On a grid, a swap changes only the lines of two boxes, and the lanes between the rows stay free for long lines.
#pragma once

#include "view/scene/arrangement.h"

namespace orrery::scene {

// The areas begin at (0, 0) and take the room that they need, about `aspect` times as wide as high. `gap` is the
// distance of two columns. Zones are ignored. The same input gives the same result.
Arrangement arrange_on_grid(const std::vector<Box>& boxes, const std::vector<GroupLink>& links, double aspect,
                            double gap);

}  // namespace orrery::scene
