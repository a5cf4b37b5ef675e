// Finds one closed line around some rectangles that leaves all the others outside.
#pragma once

#include <vector>

#include "view/scene/sheet.h"

namespace orrery::scene {

// The line can pass twice between two rectangles that are this far apart.
inline constexpr double kEnclosureGap = 6;

struct Enclosure {
  Rect bounds = {};
  std::vector<Rect> inside = {}, outside = {};
  std::vector<Rect> preferred = {}, avoided = {};  // enclosed or left out where possible
  bool operator==(const Enclosure&) const = default;
};

// Each line ends at its first point. There are several only if the outside rectangles leave no way between them.
std::vector<Polyline> outlines_of(const Enclosure& enclosure);

}  // namespace orrery::scene
