// The one definition of a quantile over runs, for `run --seeds`, the page and batches.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <span>

#include "base/core/check.h"

namespace orrery {

// The nearest-rank quantile, which is always one of the values. So the median of an even number of values is the lower
// of the two in the middle. `sorted` is in ascending order and not empty.
inline double nearest_rank(std::span<const double> sorted, double share) {
  ORRERY_CHECK(!sorted.empty(), "values to take a quantile of");
  const auto rank = static_cast<std::size_t>(std::ceil(share * static_cast<double>(sorted.size()) - 1e-9));
  return sorted[std::clamp<std::size_t>(rank, 1, sorted.size()) - 1];
}

}  // namespace orrery
