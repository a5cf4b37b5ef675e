// A stretch of a run, half open.
#pragma once

#include <algorithm>

#include "base/core/time.h"

namespace orrery {

struct Window {
  Instant begin;
  Instant end = Instant::max();  // by default: to the end of the run, what happens at that instant included

  bool is_closed = false;  // the end as written counts too, and `end` is a nanosecond past it
  bool is_sliding = false;  // `begin` may advance during the run: see Metrics::slide_to

  // The end as it was written.
  Instant written_end() const { return is_closed ? end - Duration::nanoseconds(1) : end; }
  bool contains(Instant t) const { return begin <= t && t < end; }
  // A request belongs to the period in which it began. A sliding window cannot wait for it, so there its end counts.
  Instant date_of_request(Instant began, Instant ended) const { return is_sliding ? ended : began; }
  // The part of the period that lies inside the window.
  Duration overlap(Instant from, Instant to) const {
    return std::max(Duration(), std::min(to, end) - std::max(from, begin));
  }
  // How long the window was open of a run that ended at `run_end`.
  Duration length(Instant run_end) const {
    return std::max(Duration(), std::min(end, run_end) - std::min(begin, run_end));
  }
};

}  // namespace orrery
