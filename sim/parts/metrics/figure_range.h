// What a figure could be if it included the requests that it leaves out.
#pragma once

#include <cstdint>

namespace orrery {

struct FigureRange {
  double low = 0, high = 0;     // in the metric's base unit; both can be infinite
  std::int64_t unanswered = 0;  // the number of requests that open the range
  std::int64_t failed = 0;      // the number of requests that count as too slow
};

}  // namespace orrery
