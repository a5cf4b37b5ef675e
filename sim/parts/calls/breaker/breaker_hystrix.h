// The circuit breaker of Hystrix 1.5 (HystrixCircuitBreaker, and the wiki's "How it Works"): a rolling window, judged
// only at health snapshots, whose buckets each last from one snapshot to the next (HealthCountsStream); after a sleep
// window the first call is the one probe. Its edges:
//   - The probe starts strictly after the sleep window; whoever comes while it is out is refused.
//   - Any success that comes back in half-open closes it and discards the window, any failure opens it again, whichever
//     call it was of; so does a call that is given up.
//   - There are no slow calls: a call that timed out is a failure.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <utility>

#include "parts/calls/breaker/breaker_settings.h"
#include "parts/calls/breaker/breaker_state.h"

namespace orrery {

class HystrixBreaker {
 public:
  // The snapshots are taken at whole intervals after `made`, and after each close.
  explicit HystrixBreaker(const BreakerSettings& settings, Instant made = Instant::start());

  // As CircuitBreaker declares them.
  bool admits(Instant now) const;
  bool try_acquire(Instant now);
  void on_success(Instant now, Duration took);
  void on_error(Instant now, Duration took);
  void release(Instant now);
  void on_timer(Instant now);
  // The next snapshot, where there are calls enough for a verdict.
  std::optional<Instant> next_transition() const;
  void order(Instant now, BreakerState to) { become(to, BreakerReason::order, now); }

  BreakerState state() const { return state_; }
  BreakerCounts counts(Instant now) const { return {health_at(bucket_end(now)), refused_}; }
  std::int64_t permits_left() const { return 0; }  // the probe is out from the moment that it is half-open
  void observe(BreakerObserver observer) { observer_ = std::move(observer); }

 private:
  struct Bucket {
    Instant end;
    CallCounts counts;
  };
  void record(Instant now, CallOutcome outcome);
  Instant bucket_end(Instant now) const;
  // Of the window that ends with this snapshot. No call has been recorded after it.
  CallCounts health_at(Instant snapshot) const;
  bool has_volume(const CallCounts& counts) const { return counts.calls >= settings_.calls_min; }
  Instant next_snapshot() const { return snapshot_ + settings_.snapshot_every; }
  bool records() const { return state_ != BreakerState::forced_open && state_ != BreakerState::disabled; }
  // The only way into a state.
  void become(BreakerState to, BreakerReason reason, Instant now);

  BreakerSettings settings_;
  BreakerObserver observer_;
  BreakerState state_ = BreakerState::closed;
  Duration span_;               // of the window, in whole buckets
  std::deque<Bucket> buckets_;  // those with calls, oldest first
  CallCounts totals_;
  std::int64_t refused_ = 0;
  Instant snapshot_;  // the latest; nothing before it is judged again
  Instant opened_;    // of open
};

}  // namespace orrery
