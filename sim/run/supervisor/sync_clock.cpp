#include "run/supervisor/sync_clock.h"

#include <algorithm>

#include "base/core/check.h"
#include "parts/protocol/stretched.h"

namespace orrery::supervisor {

namespace {

// The share of a period that passes between a change and the first listing that can show it. A real kubelet noticed a
// start or an exit after 0.1 s to 1.2 s (tests/measured).
constexpr double kListingLag = 0.15;

}  // namespace

SyncClock::SyncClock(Duration period, double phase, double stamp_phase)
    : period_(period), offset_(stretched(period, phase)), stamp_offset_(stretched(period, stamp_phase)) {
  ORRERY_CHECK(phase > 0 && phase <= 1, "the first listing to be within the first period");
}

Instant SyncClock::first_listing_from(Instant time) const {
  if (period_ == Duration()) return time;
  const Duration wait = std::max(time.since_start() - offset_, Duration());
  return Instant::at(offset_ + period_ * ((wait + period_ - Duration::nanoseconds(1)) / period_));
}

Duration SyncClock::until_noticed(Instant now) const {
  return first_listing_from(now + stretched(period_, kListingLag)) - now;
}

Duration SyncClock::until_sync(Instant now) const {
  if (!last_sync_ || period_ == Duration()) return {};
  return std::max(first_listing_from(*last_sync_ + Duration::nanoseconds(1)) - now, Duration());
}

Duration SyncClock::stamp_error(Instant now) const {
  if (period_ == Duration()) return {};
  const Duration time = now.since_start() + period_ - stamp_offset_;
  return time - period_ * (time / period_);
}

}  // namespace orrery::supervisor
