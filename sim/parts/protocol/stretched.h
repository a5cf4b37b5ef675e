// A time that faults make longer.
#pragma once

#include <algorithm>
#include <cmath>

#include "base/core/time.h"

namespace orrery {

// `factor` > 0, such as Context::service_slowness(). At most 73 years.
inline Duration stretched(Duration time, double factor) {
  if (factor == 1) return time;
  constexpr double kMost = 0x1p61;
  return Duration::nanoseconds(std::llround(std::min(static_cast<double>(time.nanoseconds()) * factor, kMost)));
}

}  // namespace orrery
