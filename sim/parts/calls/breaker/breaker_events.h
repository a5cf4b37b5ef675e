// What a node with circuit breakers shows of them.
#pragma once

#include <cstdint>

#include "base/core/observed.h"
#include "parts/protocol/operation.h"

namespace orrery::calls {

// An attempt of a call that is made for a client's operation.
struct CallAttempt {
  NodeId target = kNoNode;  // none if no host is chosen yet
  OperationNumber operation = 0;
  std::int64_t attempt = 0;  // of its call, from 1
  NodeId client = kNoNode;
  ORRERY_FIELDS(target, operation, attempt, client);
};
// A breaker refuses an attempt; nothing is sent. `target` is that of the breaker.
inline constexpr EventOf<CallAttempt> kBreakerRefused{
    "breaker_refused", Tone::failing, Weight::detail,
    "rejects attempt {attempt} of operation {operation}: blocked by the circuit breaker"};

// What all events of a breaker share. `target` is an instance of the group that is called. For an endpoint's own
// breaker it is that endpoint, and it is kNoNode if calls to several groups share the breaker.
struct OfBreaker {
  NodeId target = kNoNode;
  ORRERY_FIELDS(target, _, _, _);
};

inline constexpr std::int64_t kFailureRate = 1, kSlowRate = 2;
struct ThresholdReached {
  NodeId target = kNoNode;
  std::int64_t rate = 0;           // kFailureRate or kSlowRate
  std::int64_t calls = 0;          // those of the window that the rate counts
  std::int64_t threshold_ppm = 0;  // in millionths of the calls
  ORRERY_FIELDS(target, rate, calls, threshold_ppm);
};
// Right before the breaker opens.
inline constexpr EventOf<ThresholdReached> kBreakerReached{"breaker_reached", Tone::failing, Weight::detail,
                                                           "reaches a threshold of its breaker[ on {on}]"};

inline constexpr std::int64_t kEndpointsOwn = std::int64_t{1} << 32;
struct BreakerTransition {
  NodeId target = kNoNode;
  std::int64_t calls = 0;       // in the window
  std::int64_t failed = 0;      // of those calls
  std::int64_t slow_calls = 0;  // plus kEndpointsOwn if the breaker is one endpoint's own
  ORRERY_FIELDS(target, calls, failed, slow_calls);

  constexpr std::int64_t slow_count() const { return slow_calls % kEndpointsOwn; }
  constexpr bool is_per_endpoint() const { return slow_calls >= kEndpointsOwn; }
};
// from closed: a rate reached its threshold
inline constexpr EventOf<BreakerTransition> kBreakerOpened{
    "breaker_opened", Tone::failing, Weight::story,
    "opens its breaker[ on {on}]: {failed} of {calls} call{s} failed, {slow} slow[; {reached}]"};
// half-open: the wait is over
inline constexpr EventOf<BreakerTransition> kBreakerProbing{"breaker_probing", Tone::undecided, Weight::story,
                                                            "probes[ {on}]: its breaker is half-open"};
// the probes did no better
inline constexpr EventOf<BreakerTransition> kBreakerReopened{
    "breaker_reopened", Tone::failing, Weight::story,
    "reopens its breaker[ on {on}]: {failed} of {calls} call{s} failed while half-open, {slow} slow[; {reached}]"};
// open again: the probes came to no verdict in time
inline constexpr EventOf<BreakerTransition> kBreakerOverdue{
    "breaker_overdue", Tone::failing, Weight::story,
    "reopens its breaker[ on {on}]: only {calls} probe{s} completed in time"};
// the probes did well
inline constexpr EventOf<BreakerTransition> kBreakerClosed{
    "breaker_closed", Tone::serving, Weight::story,
    "closes its breaker[ on {on}]: {failed} of {calls} call{s} failed while half-open, {slow} slow"};
// By an operator's order (faults/breaker_orders.h), where it was something else before.
// refuses all
inline constexpr EventOf<BreakerTransition> kBreakerForcedOpen{"breaker_forced_open", Tone::failing, Weight::story,
                                                               "forces its breaker[ on {on}] open (admin command)"};
// admits all, records nothing
inline constexpr EventOf<BreakerTransition> kBreakerDisabled{"breaker_disabled", Tone::plain, Weight::story,
                                                             "disables its breaker[ on {on}] (admin command)"};
// admits all, records, and never opens
inline constexpr EventOf<BreakerTransition> kBreakerMetricsOnly{
    "breaker_metrics_only", Tone::plain, Weight::story, "sets its breaker[ on {on}] to metrics-only (admin command)"};
// closed
inline constexpr EventOf<BreakerTransition> kBreakerReset{"breaker_reset", Tone::serving, Weight::story,
                                                          "resets its breaker[ on {on}] to closed (admin command)"};

struct BreakerHeard {
  NodeId target = kNoNode;
  bool is_error = false;
  Duration duration = {};
  Instant clock = {};  // the node's, at the end of the call
  ORRERY_FIELDS(target, is_error, duration, clock);
};
// A call that the breaker let through has ended.
inline constexpr EventOf<BreakerHeard> kBreakerHeard{"breaker_heard", Tone::plain, Weight::detail,
                                                     "records a call's outcome in its breaker[ on {on}]"};

// A call that a breaker let through was not sent after all, or nobody waits for it any more: it counts for nothing.
inline constexpr EventOf<OfBreaker> kBreakerReleased{
    "breaker_released", Tone::plain, Weight::detail,
    "returns a permit to its breaker[ on {on}]: the call was cancelled"};

// In the order of BreakerState.
inline constexpr Word kBreakerStates[] = {{"closed"},
                                          {"open", Standing::refusing},
                                          {"half_open", Standing::undecided},
                                          {"forced_open", Standing::refusing},
                                          {"disabled"},
                                          {"metrics_only"}};
// The state of the node's breakers; of several, that of the one that keeps most calls back.
inline constexpr Field kBreaker{"breaker", ValueType::name, kBreakerStates, Shown::as_text, "breaker {}"};
// Of those of the node's breakers that are half-open, together: how many probes they let through at most, and how many
// of these came back, and failed. Shown from the first time that one is half-open; 0 where none is.
inline constexpr Field kProbesPermitted{"probes_permitted", ValueType::integer};
inline constexpr Field kProbesDone{"probes_done", ValueType::integer};
inline constexpr Field kProbesFailed{"probes_failed", ValueType::integer};

// An operator's orders to the breakers of the calls to one group. The subject is an instance of that group.
inline constexpr Name kForceBreakerOpen{"force-breaker-open"};
inline constexpr Name kDisableBreaker{"disable-breaker"};
inline constexpr Name kMeasureOnly{"breaker-metrics-only"};
inline constexpr Name kResetBreaker{"reset-breaker"};

inline constexpr Name kBreakerDue{"breaker-due"};  // a breaker's state may change without a call

}  // namespace orrery::calls
