// Plane geometry for the stage, without Qt. The y axis points down.
#pragma once

#include <cmath>
#include <numbers>
#include <span>
#include <vector>

namespace orrery::view {

inline constexpr double kTurn = 2 * std::numbers::pi;  // in radians

struct Vec2 {
  double x = 0, y = 0;
  bool operator==(const Vec2&) const = default;
};

constexpr Vec2 operator+(Vec2 a, Vec2 b) { return {a.x + b.x, a.y + b.y}; }
constexpr Vec2 operator-(Vec2 a, Vec2 b) { return {a.x - b.x, a.y - b.y}; }
constexpr Vec2 operator*(Vec2 a, double factor) { return {a.x * factor, a.y * factor}; }
constexpr double dot(Vec2 a, Vec2 b) { return a.x * b.x + a.y * b.y; }
constexpr double cross(Vec2 a, Vec2 b) { return a.x * b.y - a.y * b.x; }
inline double norm(Vec2 a) { return std::sqrt(dot(a, a)); }
inline Vec2 unitAt(double radians) { return {std::cos(radians), std::sin(radians)}; }

using Polyline = std::vector<Vec2>;

double polylineLength(std::span<const Vec2> line);

struct Pose {
  Vec2 at;
  Vec2 heading;  // a unit vector
};
// The point at a distance along a line of at least two points, clamped to its ends.
Pose poseAlong(std::span<const Vec2> line, double distance);
// The part of the line between two distances along it.
Polyline slice(std::span<const Vec2> line, double from, double to);

// An infinite line through two points.
struct Divider {
  Vec2 from, to;
  bool isOnRight(Vec2 point) const { return cross(to - from, point - from) >= 0; }
};

}  // namespace orrery::view
