#include "view/scene/routing.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace orrery::scene {

namespace {

constexpr Vec2 kRight{1, 0}, kLeft{-1, 0}, kDown{0, 1}, kUp{0, -1};

// The middle of a box's side, facing outwards.
view::Pose port(const Rect& box, Vec2 side) {
  return {box.centre() + Vec2{side.x * box.width / 2, side.y * box.height / 2}, side};
}

// A cubic Bézier curve. It bulges by `bulge` where an end faces away from the other.
Polyline curve(view::Pose from, view::Pose to, double bulge = 24) {
  constexpr int kSteps = 20;
  const bool is_corner = dot(from.heading, to.heading) == 0;
  const auto handle = [&](view::Pose end, Vec2 other) {
    const double ahead = dot(other - end.at, end.heading);
    if (from.heading == to.heading) return end.at + end.heading * (std::max(0.0, ahead) + bulge);
    return end.at + end.heading * (ahead > 0 ? ahead * (is_corner ? 0.85 : 0.5) : bulge);
  };
  const Vec2 first = handle(from, to.at), second = handle(to, from.at);
  if (dot(from.heading, to.heading) < 0 && std::abs(cross(to.at - from.at, from.heading)) < 1.1)
    return {from.at, to.at};
  Polyline points;
  for (int step = 0; step <= kSteps; ++step) {
    const double t = 1.0 * step / kSteps, u = 1 - t;
    points.push_back(from.at * (u * u * u) + first * (3 * u * u * t) + second * (3 * u * t * t) + to.at * (t * t * t));
  }
  return points;
}

// Two curves, joined by a straight lane.
Polyline through_lane(view::Pose from, Vec2 entry, Vec2 exit, view::Pose to) {
  const Vec2 along = (exit - entry) * (1 / std::max(1.0, norm(exit - entry)));
  Polyline points = curve(from, {entry, along * -1});
  const Polyline rest = curve({exit, along}, to);
  points.insert(points.end(), rest.begin(), rest.end());
  return points;
}

// The cheapest of the ways between two boxes. `from` does not begin to the right of `to`.
struct WaySearch {
  const Router& router;
  const Rect &from, &to;
  double length_min;
  double across = to.x - from.right();
  Polyline best = {};
  double least = std::numeric_limits<double>::infinity();

  void consider(Polyline way, double cost) {
    const double length = polylineLength(way);
    cost += length + 8 * std::max(0.0, length_min - length);
    if (cost < least) cost += 12 * router.length_hidden(way);
    if (cost >= least) return;
    least = cost;
    best = std::move(way);
  }

  void try_direct_ways() {
    if (across > 0) consider(curve(port(from, kRight), port(to, kLeft)), across > 44 ? 0 : 140);
    const Rect &upper = from.y < to.y ? from : to, &lower = from.y < to.y ? to : from;
    if (const double right = std::min(from.right(), to.right()); right - to.x > 48 && upper.bottom() < lower.y)
      for (const double x : {(to.x + right) / 2, to.x + 16, right - 16}) {
        const Vec2 top{x, upper.bottom()}, bottom{x, lower.y};
        consider(from.y < to.y ? Polyline{top, bottom} : Polyline{bottom, top}, 100);
      }
    for (const Vec2 out : {kRight, kDown, kUp, kLeft})
      for (const Vec2 in : {kRight, kUp, kDown, kLeft}) {
        consider(curve(port(from, out), port(to, in)), out == in          ? (out == kLeft ? 260 : 160)
                                                       : dot(out, in) < 0 ? 100
                                                                          : 150);
        if (out == in) consider(curve(port(from, out), port(to, in), 56), out == kLeft ? 220 : 120);
      }
  }

  // Into the top or bottom of a box that is far to the right.
  void try_hook() {
    if (const double y = from.centre().y; y < to.y - 16 || y > to.bottom() + 16) {
      const Rect near_end{to.x, to.y, std::min(to.width, 80.0), to.height};
      Polyline way = curve({{to.x - 30, y}, kRight}, port(near_end, y < to.y ? kUp : kDown));
      way.insert(way.begin(), port(from, kRight).at);
      consider(way, 60);
    } else if (y > to.bottom()) {
      const double lane = to.bottom() + 16;
      consider(
          through_lane(port(from, kRight), {from.right() + 80, lane}, {to.x, lane}, {{to.x + 30, to.bottom()}, kDown}),
          120);
    }
  }

  void try_lanes_around(const Rect& card) {
    if (across > 120)
      for (const double y : {card.y - 14, card.bottom() + 14})
        consider(through_lane(port(from, kRight), {from.right() + 54, y}, {to.x - 54, y}, port(to, kLeft)), 160);
    const double turn = from.y < to.y ? 30 : -30;
    if (across <= 0 && std::abs(from.centre().y - to.centre().y) > 90)
      for (const Vec2 side : {kRight, kLeft}) {
        const double x = port(card.grown(18), side).at.x;
        consider(through_lane(port(from, side), {x, from.centre().y + turn}, {x, to.centre().y - turn}, port(to, side)),
                 side == kLeft ? 300 : 220);
      }
  }
};

}  // namespace

double Router::length_hidden(const Polyline& way) const {
  double hidden = 0;
  for (std::size_t i = 1; i < way.size(); ++i) {
    const double length = norm(way[i] - way[i - 1]);
    const int steps = 1 + static_cast<int>(length / 16);
    for (int step = 0; step < steps; ++step) {
      const Vec2 at = way[i - 1] + (way[i] - way[i - 1]) * ((step + 0.5) / steps);
      const double margin = std::min(norm(at - way.front()), norm(at - way.back())) > 24 ? 5 : 0;
      bool is_hidden = !bounds_.grown(-3).contains(at);
      for (const Rect& card : cards_) is_hidden = is_hidden || card.grown(margin).contains(at);
      if (is_hidden) hidden += length / steps;
    }
  }
  return hidden;
}

Polyline Router::direct_way(const Rect& from, const Rect& to) const {
  if (from.bottom() >= to.y && to.bottom() >= from.y) {
    // A card that stands between the rows is reached through the lane between them.
    if (from.y == to.y || std::abs(from.x - to.x) < 2 * from.width) return way(from, to);
    const Rect &left = from.x < to.x ? from : to, &right = from.x < to.x ? to : from;
    const Polyline bend = curve(port(left, {0, left.y < right.y ? 1.0 : -1.0}), port(right, {-1, 0}));
    return length_hidden(bend) > 0 ? way(from, to) : from.x < to.x ? bend : Polyline(bend.rbegin(), bend.rend());
  }
  const double down = from.y < to.y ? 1 : -1;
  const Vec2 lean{std::clamp((to.centre().x - from.centre().x) / 6, -from.width / 3, from.width / 3), 0};
  const Polyline straight{port(from, {0, down}).at + lean, port(to, {0, -down}).at - lean};
  const auto is_between = [&](const Rect& card) { return card.contains(pose_at(straight, 0.5).at); };
  return std::ranges::any_of(cards_, is_between) ? way(from, to) : straight;
}

Polyline Router::way(const Rect& from, const Rect& to, double length_min) const {
  if (std::pair(to.x, to.y) < std::pair(from.x, from.y)) {
    const Polyline back = way(to, from, length_min);
    return {back.rbegin(), back.rend()};
  }
  Polyline& known = known_[{from.x, from.y, from.height, to.x, to.y, to.height, length_min}];
  if (!known.empty()) return known;
  WaySearch search{*this, from, to, length_min};
  search.try_direct_ways();
  if (search.across > 120) search.try_hook();
  for (const Rect& card : cards_) search.try_lanes_around(card);
  return known = std::move(search.best);
}

}  // namespace orrery::scene
