#include "view/picture.h"

#include <algorithm>
#include <cmath>

namespace orrery::picture {

std::optional<Point> offset_at(const Motion& motion, Instant time) {
  using enum Motion::Outside;
  if (motion.outside == vanishes && (time < motion.from || time > motion.to)) return std::nullopt;
  if (motion.to <= motion.from) return time < motion.from ? Point{} : motion.by;
  const double elapsed = (time - motion.from).seconds() / (motion.to - motion.from).seconds();
  const double done = motion.outside == repeats ? elapsed - std::floor(elapsed) : std::clamp(elapsed, 0.0, 1.0);
  const double steps = done * static_cast<double>(motion.via.size() + 1);
  const std::size_t step = std::min(static_cast<std::size_t>(steps), motion.via.size());
  const Point from = step == 0 ? Point{} : motion.via[step - 1];
  const Point to = step == motion.via.size() ? motion.by : motion.via[step];
  const double share = steps - static_cast<double>(step);
  return Point{std::lerp(from.x, to.x, share), std::lerp(from.y, to.y, share)};
}

}  // namespace orrery::picture
