#include "view/geometry.h"

#include <algorithm>

namespace orrery::view {

double polylineLength(std::span<const Vec2> line) {
  double length = 0;
  for (std::size_t i = 1; i < line.size(); ++i) length += norm(line[i] - line[i - 1]);
  return length;
}

Pose poseAlong(std::span<const Vec2> line, double distance) {
  Pose pose{line.front(), {1, 0}};
  for (std::size_t i = 1; i < line.size(); ++i) {
    const double length = norm(line[i] - line[i - 1]);
    if (length == 0) continue;
    pose.heading = (line[i] - line[i - 1]) * (1 / length);
    pose.at = line[i - 1] + pose.heading * std::clamp(distance, 0.0, length);
    if (distance <= length) break;
    distance -= length;
  }
  return pose;
}

Polyline slice(std::span<const Vec2> line, double from, double to) {
  Polyline part{poseAlong(line, from).at};
  double distance = 0;
  for (std::size_t i = 1; i + 1 < line.size(); ++i) {
    distance += norm(line[i] - line[i - 1]);
    if (distance > from && distance < to) part.push_back(line[i]);
  }
  part.push_back(poseAlong(line, to).at);
  return part;
}

}  // namespace orrery::view
