// A node's clocks: a monotonic one that drifts by whole parts per billion, and a wall clock that adds a skew to it.
// Integer arithmetic throughout: the same on every machine.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/core/time.h"

namespace orrery {

class NodeClock {
 public:
  static constexpr std::int64_t kBillion = 1'000'000'000;

  // The node's monotonic time at a true instant not before the last change of drift.
  Instant local(Instant truth) const {
    if (!has_drifted_) return base_local_ + (truth - base_truth_);
    return drifted(truth);
  }
  // The first true instant at which the monotonic clock shows at least `local`; Instant::max() for never.
  Instant truth(Instant local) const {
    if (!has_drifted_) return base_truth_ + (local - base_local_);
    ++drifted_readings_;
    if (drift_ == 0) return base_truth_ + (local - base_local_);
    if (drift_ == -kBillion) return local <= base_local_ ? base_truth_ : Instant::max();
    const Duration wait = scaled((local - base_local_).nanoseconds(), kBillion, kBillion + drift_, true);
    return wait.nanoseconds() == kLongest ? Instant::max() : base_truth_ + wait;
  }
  Instant wall(Instant truth) const { return local(truth) + skew_; }

  std::int64_t drift() const { return drift_; }
  // Parts per billion, from -1e9 (stopped): 1000 makes the clock gain a microsecond a second. The clock stays
  // continuous.
  void set_drift(Instant truth, std::int64_t parts_per_billion) {
    base_local_ = reading_at(truth);
    has_drifted_ = true;
    base_truth_ = truth;
    drift_ = parts_per_billion;
  }
  // The uses of the clock since it first drifted. It stays wrong when the drift ends.
  std::int64_t drifted_readings() const { return drifted_readings_; }
  Duration skew() const { return skew_; }
  void set_skew(Duration skew) { skew_ = skew; }

 private:
  static constexpr std::int64_t kLongest = std::int64_t{1} << 62;

  [[gnu::noinline]] Instant drifted(Instant truth) const {
    ++drifted_readings_;
    return reading_at(truth);
  }
  Instant reading_at(Instant truth) const {
    return base_local_ + scaled((truth - base_truth_).nanoseconds(), kBillion + drift_, kBillion, false);
  }
  // value * numerator / denominator, rounded towards minus or plus infinity, and within kLongest of zero.
  [[gnu::noinline]] static Duration scaled(std::int64_t value, std::int64_t numerator, std::int64_t denominator, bool up) {
    __extension__ using Wide = __int128;
    const Wide product = static_cast<Wide>(value) * numerator;
    Wide quotient = product / denominator;
    const bool inexact = quotient * denominator != product;
    const bool negative = (product < 0) != (denominator < 0);
    if (inexact && up && !negative) ++quotient;
    if (inexact && !up && negative) --quotient;
    return Duration::nanoseconds(static_cast<std::int64_t>(std::clamp<Wide>(quotient, -kLongest, kLongest)));
  }

  Instant base_truth_, base_local_;
  std::int64_t drift_ = 0;
  Duration skew_;
  bool has_drifted_ = false;
  mutable std::int64_t drifted_readings_ = 0;
};

}  // namespace orrery
