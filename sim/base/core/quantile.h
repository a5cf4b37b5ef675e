#pragma once

#include <cstdint>

namespace orrery {

// A quantile as a fraction, so that ranks are exact: p99.9 is {999, 1000}.
struct Quantile {
  std::int64_t numerator;
  std::int64_t denominator;
};

}  // namespace orrery
