// The figures that the header sets side by side.
#pragma once

#include "presentation/claim/claim.h"
#include "presentation/text_metrics.h"

namespace orrery::scene {

struct Figure {
  std::string name;
  Reading reading;
};

// The first claim's present value, then as many as fit the width of: the rivals' present values where they differ, or
// else the worst values so far, which a recovery would hide. Success rates since the first fault replace all of these
// where they tell the runs apart better. So do the findings, at the end of a failed run or without a named claim.
std::vector<Figure> figures_of(std::span<const Claim> claims, Instant time, double width, picture::Font font);

}  // namespace orrery::scene
