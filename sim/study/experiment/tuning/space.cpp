#include "study/experiment/tuning/space.h"

#include <algorithm>
#include <bit>

namespace orrery::experiment::tuning {

namespace {

std::size_t step_on(const Axis& axis, std::size_t position, RandomStream& random) {
  if (axis.size == 1) return position;
  if (!axis.is_ordered) return (position + 1 + random.below(axis.size - 1)) % axis.size;
  // Each power of two is equally likely as the reach, so a long axis is searched at every scale.
  const std::size_t reach = std::size_t{1} << random.below(std::bit_width(axis.size - 1));
  const std::size_t length = 1 + random.below(reach);
  const bool goes_up = position == 0 || (position + 1 < axis.size && random.chance(0.5));
  return goes_up ? std::min(position + length, axis.size - 1) : position - std::min(length, position);
}

}  // namespace

double combinations_of(const Space& space) {
  double count = 1;
  for (const Axis& axis : space) count *= static_cast<double>(axis.size);
  return count;
}

std::vector<Point> sample_points(const Space& space, std::size_t count, RandomStream& random) {
  std::vector<Point> points(count);
  for (const Axis& axis : space)
    for (std::size_t i = 0; i < count; ++i) {
      points[i].push_back((i * axis.size + random.below(axis.size)) / count);
      std::swap(points[i].back(), points[random.below(i + 1)].back());
    }
  return points;
}

Point step_from(const Space& space, Point point, RandomStream& random) {
  constexpr double kAnotherChange = 0.4;
  do {
    const std::size_t axis = random.below(space.size());
    point[axis] = step_on(space[axis], point[axis], random);
  } while (random.chance(kAnotherChange));
  return point;
}

}  // namespace orrery::experiment::tuning
