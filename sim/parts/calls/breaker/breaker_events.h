// What a node with circuit breakers shows of them. In every event a is the number of the client's operation that the
// call is made for, where nothing else is said.
#pragma once

#include <cstdint>

#include "base/core/observed.h"

namespace orrery::calls {

// A breaker refuses an attempt; nothing is sent. b: which attempt it is, c: the client.
inline constexpr DomainEvent kBreakerRefused{"breaker_refused", Tone::failing, Weight::detail,
                                             "rejects attempt {b} of operation {op}: blocked by the circuit breaker"};

// Of a circuit breaker. peer: an instance of the group that is called (of an endpoint's own breaker that endpoint;
// kNoNode where calls to several groups share it), a: calls in its window, b: those that failed, c: those that were
// slow, and kEndpointsOwn on top where the breaker is one endpoint's own.
inline constexpr std::int64_t kEndpointsOwn = std::int64_t{1} << 32;
// Right before it opens: a rate has reached its threshold. peer: as above, a: kFailureRate or kSlowRate, b: the calls
// of the window that it counts, c: the threshold, in millionths of the calls.
inline constexpr DomainEvent kBreakerReached{"breaker_reached", Tone::failing, Weight::detail,
                                             "reaches a threshold of its breaker[ on {on}]"};
inline constexpr std::int64_t kFailureRate = 1, kSlowRate = 2;
// from closed: a rate reached its threshold
inline constexpr DomainEvent kBreakerOpened{
    "breaker_opened", Tone::failing, Weight::story,
    "opens its breaker[ on {on}]: {b} of {a} call{s} failed, {slow} slow[; {reached}]"};
// half-open: the wait is over
inline constexpr DomainEvent kBreakerProbing{"breaker_probing", Tone::undecided, Weight::story,
                                             "probes[ {on}]: its breaker is half-open"};
// the probes did no better
inline constexpr DomainEvent kBreakerReopened{
    "breaker_reopened", Tone::failing, Weight::story,
    "reopens its breaker[ on {on}]: {b} of {a} call{s} failed while half-open, {slow} slow[; {reached}]"};
// open again: the probes came to no verdict in time
inline constexpr DomainEvent kBreakerOverdue{"breaker_overdue", Tone::failing, Weight::story,
                                             "reopens its breaker[ on {on}]: only {a} probe{s} completed in time"};
// the probes did well
inline constexpr DomainEvent kBreakerClosed{
    "breaker_closed", Tone::serving, Weight::story,
    "closes its breaker[ on {on}]: {b} of {a} call{s} failed while half-open, {slow} slow"};
// By an operator's order (faults/breaker_orders.h), where it was something else before.
// refuses all
inline constexpr DomainEvent kBreakerForcedOpen{"breaker_forced_open", Tone::failing, Weight::story,
                                                "forces its breaker[ on {on}] open (admin command)"};
// admits all, records nothing
inline constexpr DomainEvent kBreakerDisabled{"breaker_disabled", Tone::plain, Weight::story,
                                              "disables its breaker[ on {on}] (admin command)"};
// admits all, records, and never opens
inline constexpr DomainEvent kBreakerMetricsOnly{"breaker_metrics_only", Tone::plain, Weight::story,
                                                 "sets its breaker[ on {on}] to metrics-only (admin command)"};
// closed
inline constexpr DomainEvent kBreakerReset{"breaker_reset", Tone::serving, Weight::story,
                                           "resets its breaker[ on {on}] to closed (admin command)"};
// What it let through has ended. peer: as above, a: 1 for an error, b: how long it took, c: when, both in nanoseconds
// of the node's clock.
inline constexpr DomainEvent kBreakerHeard{"breaker_heard", Tone::plain, Weight::detail,
                                           "records a call's outcome in its breaker[ on {on}]"};
// What it let through was not sent after all, or nobody waits for it any more: it counts for nothing. peer: as above.
inline constexpr DomainEvent kBreakerReleased{"breaker_released", Tone::plain, Weight::detail,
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

// An operator's orders to the breakers of the calls to one group; peer: an instance of that group.
inline constexpr Name kForceBreakerOpen{"force-breaker-open"};
inline constexpr Name kDisableBreaker{"disable-breaker"};
inline constexpr Name kMeasureOnly{"breaker-metrics-only"};
inline constexpr Name kResetBreaker{"reset-breaker"};

inline constexpr Name kBreakerDue{"breaker-due"};  // a breaker's state may change without a call

}  // namespace orrery::calls
