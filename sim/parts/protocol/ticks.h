// The instants of a periodic timer, for a node that needs only some of them and so sets no timer for the others.
#pragma once

#include "base/core/random.h"
#include "base/core/time.h"

namespace orrery {

class Ticks {
 public:
  // One tick is at `phase`, and the others at whole periods before and after it.
  explicit Ticks(Duration period, Instant phase = Instant::start()) : period_(period), phase_(phase) {}
  // Real processes start at unrelated times, so their timers are not aligned with each other.
  Ticks(Duration period, RandomStream& random)
      : Ticks(period, Instant::nanoseconds(random.between(0, period.nanoseconds() - 1))) {}

  Duration period() const { return period_; }
  Instant at_or_before(Instant time) const { return time - ((time - phase_) % period_ + period_) % period_; }
  Instant at_or_after(Instant time) const { return after(time - Duration::nanoseconds(1)); }
  // The `count`-th tick that is later than `time`.
  Instant after(Instant time, std::int64_t count = 1) const { return at_or_before(time) + period_ * count; }

 private:
  Duration period_;
  Instant phase_;
};

}  // namespace orrery
