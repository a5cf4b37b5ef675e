// The figures that the header sets side by side.
#pragma once

#include "view/claim/claim.h"
#include "view/text_metrics.h"

namespace orrery::scene {

struct Figure {
  std::string name;
  Reading reading;
};

// The first claim's large figure, then as many as fit the width of: a harm of another measure, or the rivals' values
// where they differ, or else the worst values so far, which a recovery would hide. Success rates since the first fault
// replace the present ones where they tell the runs apart better.
std::vector<Figure> figures_of(std::span<const Claim> claims, Instant time, double width, picture::Font font);

}  // namespace orrery::scene
