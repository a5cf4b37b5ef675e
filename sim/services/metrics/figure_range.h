// What a figure could be if it included the requests that were never answered.
#pragma once

#include <cstdint>

namespace orrery {

struct FigureRange {
  double low = 0, high = 0;     // in the metric's base unit; `high` can be infinite
  std::int64_t unanswered = 0;  // the number of requests that open the range
};

}  // namespace orrery
