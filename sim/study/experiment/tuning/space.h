// The combinations that a search can try, and random ways to draw them. Nothing here enumerates them.
#pragma once

#include <cstddef>
#include <vector>

#include "base/core/random.h"

namespace orrery::experiment::tuning {

// One factor.
struct Axis {
  std::size_t size = 1;    // number of values; at least 1
  bool is_ordered = true;  // neighbouring values are similar
};
using Space = std::vector<Axis>;
// The position of a value on each axis.
using Point = std::vector<std::size_t>;

double combinations_of(const Space& space);

// A Latin hypercube: the points cover each axis evenly. In a small space, some can be equal.
std::vector<Point> sample_points(const Space& space, std::size_t count, RandomStream& random);

// Changes one coordinate or, less often, several. On an ordered axis, short steps are the most likely.
Point step_from(const Space& space, Point point, RandomStream& random);

}  // namespace orrery::experiment::tuning
