#include "patterns/circuit_breaker/breaker_checkers.h"

#include "parts/calls/breaker/breaker_events.h"
#include "parts/calls/call_events.h"

namespace orrery {

using What = BreakerFollower::What;
using State = BreakerFollower::State;

void BreakerChecker::on_start(const RunInfo& info) {
  if (shared_->checkers.front() == this) shared_->follower.on_start(info);
}

void BreakerChecker::on_batch(const RecordBatch& batch) {
  if (shared_->checkers.front() != this) return;
  for (const Record& record : batch.records) {
    if (record.kind == RecordKind::state || is_traffic(record.kind) || is_of_operation(record.kind)) continue;
    const BreakerFollower::Step step = shared_->follower.look_at(record);
    if (step.breaker != nullptr)
      for (BreakerChecker* checker : shared_->checkers) checker->judge(record, step);
    shared_->follower.apply(record, step);
  }
}

std::string BreakerEdges::claim() const {
  return "A circuit breaker only moves from closed to open, from open to half-open, and from half-open to closed or "
         "open; any other transition requires an admin command";
}

void BreakerEdges::judge(const Record& record, const BreakerFollower::Step& step) {
  const auto from = [&](State state, const char* text) {
    exercise();
    require(step.breaker->state == state, record, text);
  };
  switch (step.what) {
    case What::opened: return from(State::closed, "opened from a state other than closed");
    case What::probing: return from(State::open, "became half-open from a state other than open");
    case What::reopened:
    case What::overdue: return from(State::half_open, "reopened from a state other than half-open");
    case What::closed: return from(State::half_open, "closed from a state other than half-open");
    case What::set: return from(step.to, "made a manual transition without an admin command");
    default: return;
  }
}

std::string BreakerBlocks::claim() const {
  return "A circuit breaker rejects every attempt while it is open or forced open. It rejects none while it is closed, "
         "disabled or only recording metrics. It counts no attempt twice";
}

void BreakerBlocks::judge(const Record& record, const BreakerFollower::Step& step) {
  const BreakerFollower::Breaker& breaker = *step.breaker;
  const CheckedBreaker& settings = *breaker.settings;
  if (settings.lets_attempts && breaker.heard > breaker.sent)
    require(false, record, "recorded more outcomes than attempts sent");
  const bool admits_all =
      breaker.state == State::closed || breaker.state == State::disabled || breaker.state == State::metrics_only;
  if (step.what == What::refused && settings.per != CheckedBreaker::Per::endpoint) {
    exercise();
    require(!admits_all, record, "rejected an attempt while closed, disabled or metrics-only");
  }
  if (step.what != What::sent || step.had_waited) return;
  exercise();
  require(breaker.state != State::open, record, "is open, but an attempt was sent");
  require(breaker.state != State::forced_open, record, "is forced open, but an attempt was sent");
}

std::string HalfOpenPermits::claim() const {
  return "A half-open circuit breaker (one that is testing for recovery) sends at most the permitted number of probe "
         "calls. It rejects other calls only while a probe call is in flight";
}

// What was let through before half-open may still be under way, and what waits at a gate further in: both excuse it.
void HalfOpenPermits::judge(const Record& record, const BreakerFollower::Step& step) {
  const BreakerFollower::Breaker& breaker = *step.breaker;
  const CheckedBreaker& settings = *breaker.settings;
  if (breaker.state != State::half_open) return;
  if (step.what == What::sent && !step.had_waited) {
    exercise();
    require(breaker.permits_taken + 1 - breaker.permits_returned <= settings.half_open_calls, record,
            "is half-open and sent more probes than its limit of " + std::to_string(settings.half_open_calls));
  }
  const bool counts_all = settings.lets_attempts && settings.per != CheckedBreaker::Per::endpoint;
  if (step.what != What::refused || !counts_all) return;
  exercise();
  require(breaker.sent > breaker.heard || follower().has_waiting(record.node), record,
          "is half-open and rejected an attempt with no probe in flight");
}

std::string BreakerWindow::claim() const {
  return "A circuit breaker counts its recent calls and their outcomes correctly. It opens or closes only when those "
         "counts and its configured thresholds require it";
}

// Hystrix opens at a snapshot of its health, and from half-open by one call alone. A snapshot that a pause has delayed
// was judged by what it held at its time.
void BreakerWindow::judge(const Record& record, const BreakerFollower::Step& step) {
  const BreakerFollower::Breaker& breaker = *step.breaker;
  const bool is_verdict = step.what == What::opened || step.what == What::reopened || step.what == What::closed;
  if (!is_verdict) return;
  const bool is_by_one_probe = !breaker.settings->judges_calls && step.what != What::opened;
  const auto recounted = is_by_one_probe ? BreakerFollower::Counts{1, step.what == What::reopened ? 1 : 0}
                                         : follower().recount(breaker, record);
  if (!recounted) return;
  const BreakerFollower::Counts counts = *recounted;
  exercise();
  const auto stated = record.as<calls::BreakerTransition>();
  const std::int64_t slow = stated.slow_count();
  require(stated.calls == counts.calls && stated.failed == counts.failed && slow == counts.slow, record,
          "counts " + std::to_string(stated.calls) + " calls, " + std::to_string(stated.failed) + " failed and " +
              std::to_string(slow) + " slow, but a recount gives " + std::to_string(counts.calls) + ", " +
              std::to_string(counts.failed) + " and " + std::to_string(counts.slow));
  const bool is_by_rates = breaker.settings->judges_calls || step.what == What::opened;
  if (!is_by_rates) return;
  require(counts.calls >= BreakerFollower::calls_min(breaker), record,
          "changed state before the minimum number of calls");
  if (counts.calls == 0) return;
  const bool is_reached = BreakerFollower::reaches_threshold(*breaker.settings, counts);
  require(is_reached == (step.what != What::closed), record,
          "changed state contrary to its failure and slow-call rates");
}

}  // namespace orrery
