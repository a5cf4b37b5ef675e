#include "parts/calls/breaker/breaker_hystrix.h"

#include <utility>

#include "parts/protocol/ticks.h"

namespace orrery {

HystrixBreaker::HystrixBreaker(const BreakerSettings& settings, Instant made)
    : settings_(settings), span_(settings.hystrix_window()), snapshot_(made) {}

Instant HystrixBreaker::bucket_end(Instant now) const { return Ticks(settings_.snapshot_every, snapshot_).after(now); }

void HystrixBreaker::record(Instant now, CallOutcome outcome) {
  const Instant end = bucket_end(now);
  for (; !buckets_.empty() && end - buckets_.front().end >= span_; buckets_.pop_front())
    totals_ -= buckets_.front().counts;
  if (buckets_.empty() || buckets_.back().end != end) buckets_.push_back({end, {}});
  buckets_.back().counts.add(outcome);
  totals_.add(outcome);
}

CallCounts HystrixBreaker::health_at(Instant snapshot) const {
  CallCounts health = totals_;
  for (auto bucket = buckets_.begin(); bucket != buckets_.end() && snapshot - bucket->end >= span_; ++bucket)
    health -= bucket->counts;
  return health;
}

bool HystrixBreaker::admits(Instant now) const {
  if (state_ == BreakerState::open) return now > opened_ + settings_.wait_open;
  return state_ != BreakerState::half_open && state_ != BreakerState::forced_open;
}

bool HystrixBreaker::try_acquire(Instant now) {
  on_timer(now);
  if (!admits(now)) {
    ++refused_;
    return false;
  }
  if (state_ == BreakerState::open) become(BreakerState::half_open, BreakerReason::wait_over, now);
  return true;
}

void HystrixBreaker::on_success(Instant now, Duration /*took*/) {
  on_timer(now);
  if (records()) record(now, {false, false});
  if (state_ == BreakerState::half_open) become(BreakerState::closed, BreakerReason::probes_held, now);
}

void HystrixBreaker::on_error(Instant now, Duration /*took*/) {
  on_timer(now);
  if (records()) record(now, {true, false});
  if (state_ == BreakerState::half_open) become(BreakerState::open, BreakerReason::probe_failed, now);
}

void HystrixBreaker::release(Instant now) {
  on_timer(now);
  if (state_ == BreakerState::half_open) become(BreakerState::open, BreakerReason::probe_failed, now);
}

void HystrixBreaker::on_timer(Instant now) {
  while (state_ == BreakerState::closed && next_snapshot() <= now) {
    const CallCounts health = health_at(next_snapshot());
    if (!has_volume(health)) {
      // Nothing was recorded since, so that the snapshots up to now hold no more calls than this one.
      snapshot_ += settings_.snapshot_every * ((now - snapshot_) / settings_.snapshot_every);
    } else {
      snapshot_ = next_snapshot();
      if (reaches(health.failed, health.calls, settings_.failure_rate))
        become(BreakerState::open, BreakerReason::failure_rate, now);
    }
  }
}

std::optional<Instant> HystrixBreaker::next_transition() const {
  if (state_ != BreakerState::closed || !has_volume(health_at(next_snapshot()))) return std::nullopt;
  return next_snapshot();
}

void HystrixBreaker::become(BreakerState to, BreakerReason reason, Instant now) {
  const BreakerChange change{
      now, state_, to, reason,
      reason == BreakerReason::failure_rate ? BreakerCounts{health_at(snapshot_), refused_} : counts(now)};
  state_ = to;
  const bool keeps_window = to == BreakerState::open || to == BreakerState::half_open;
  if (!keeps_window) {
    buckets_.clear();
    totals_ = {};
    refused_ = 0;
  }
  if (to == BreakerState::open) opened_ = now;
  if (to == BreakerState::closed) snapshot_ = now;
  if (change.from != to && observer_) observer_(change);
}

}  // namespace orrery
