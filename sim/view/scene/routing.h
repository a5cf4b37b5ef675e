// Finds a smooth line from one box to another around the cards.
#pragma once

#include <array>
#include <map>
#include <utility>
#include <vector>

#include "view/scene/sheet.h"

namespace orrery::scene {

class Router {
 public:
  Router() = default;
  Router(Rect bounds, std::vector<Rect> cards) : bounds_(bounds), cards_(std::move(cards)) {}

  // From border to border, and the same line in both directions. `length_min` makes room for something that travels on
  // it.
  Polyline way(const Rect& from, const Rect& to, double length_min = 0) const;

  // A straight line if no card is in its way.
  Polyline direct_way(const Rect& from, const Rect& to) const;

  // Behind cards or outside the scene.
  double length_hidden(const Polyline& way) const;

 private:
  Rect bounds_;
  std::vector<Rect> cards_;
  mutable std::map<std::array<double, 7>, Polyline> known_;
};

}  // namespace orrery::scene
