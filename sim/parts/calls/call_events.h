// What those who call services show of their calls. In every event a is the number of the client's operation that the
// call is made for, and c, where nothing else is said, that client.
#pragma once

#include <initializer_list>
#include <string_view>
#include <vector>

#include "base/core/context.h"
#include "parts/calls/breaker/breaker_events.h"
#include "parts/kit/client_records.h"

namespace orrery::calls {

// An attempt is sent. peer: to whom, b: which attempt of its call it is, from 1.
inline constexpr DomainEvent kAttempted{"attempted", Tone::plain, Weight::detail,
                                        "sends operation {op} to {next}: attempt {b}"};
// An attempt that has no answer yet sends a further try. peer: to whom, b: which attempt it belongs to.
inline constexpr DomainEvent kHedged{"hedged", Tone::undecided, Weight::detail,
                                     "hedges operation {op} to {peer}: attempt {b} has no response yet"};
// The one that was asked named another. peer: who is asked now, b: which attempt this belongs to.
inline constexpr DomainEvent kRedirected{"redirected", Tone::plain, Weight::detail,
                                         "follows a redirect to {peer} for operation {op}[: {from} is not the leader]"};
// No further attempt is made, and the call has failed unless a fallback follows. peer: who was asked last, b: attempts
// made, those that a policy refused included; 0: it was too late for any. c: 1 where it may have taken effect.
inline constexpr DomainEvent kGaveUp{
    "gave_up", Tone::failing, Weight::detail,
    "gives up on operation {op} after {b} attempt{s}[; the last had no response within {unanswered}]"};
// A fallback answers in place of the target. b: attempts made.
inline constexpr DomainEvent kFellBack{"fell_back", Tone::undecided, Weight::detail,
                                       "uses the fallback for operation {op} after {b} attempt{s}"};
// Of a client: its operation ends ok, with a fallback for a part of the answer. It comes right before the operation's
// `ok`.
inline constexpr DomainEvent kPartAnswered{client_history::kFallbackUsed, Tone::undecided, Weight::detail,
                                           "completes operation {op} with a degraded (fallback) response"};

// As kBreakerRefused, by another policy of the caller's own.
inline constexpr DomainEvent kThrottleRefused{"throttle_refused", Tone::failing, Weight::detail,
                                              "rejects attempt {b} of operation {op}: adaptive throttling"};
inline constexpr DomainEvent kRateLimitRefused{"rate_limit_refused", Tone::failing, Weight::detail,
                                               "rejects attempt {b} of operation {op}: rate limit exceeded"};
// at once, or after it had waited
inline constexpr DomainEvent kBulkheadRefused{"bulkhead_refused", Tone::failing, Weight::detail,
                                              "rejects attempt {b} of operation {op}: the bulkhead is full"};
// of a proxy: at once, or after it had waited
inline constexpr DomainEvent kLimitRefused{
    "limit_refused", Tone::failing, Weight::detail,
    "rejects attempt {b} of operation {op}: connection or request limit reached"};
// every instance is out of order
inline constexpr DomainEvent kNoHost{"no_host", Tone::failing, Weight::detail,
                                     "has no healthy host for attempt {b} of operation {op}"};
// In its place if the endpoint list of a supervised group is empty. peer: the first node of that group.
inline constexpr DomainEvent kNoEndpoint{"no_endpoint", Tone::failing, Weight::detail,
                                         "knows no ready instance for attempt {b} of operation {op}"};
// The called instance has no connection left. peer: that instance.
inline constexpr DomainEvent kTooManyConnections{"too_many_connections", Tone::failing, Weight::detail,
                                                 "gets no connection for operation {op}: {peer} is at max_connections"};
// Of a server with max_connections. peer: that server, a: connections opened, or closed if negative, b: its new total.
inline constexpr DomainEvent kConnectionsChanged{"connections_changed", Tone::plain, Weight::detail,
                                                 "changes its connections to {peer} by {a}, which now has {b} open"};
// An attempt waits at a rate limit, a bulkhead or a proxy's limits; told once where it waits at several. b: which
// attempt it is.
inline constexpr DomainEvent kQueued{"queued", Tone::plain, Weight::detail,
                                     "queues attempt {b} of operation {op} at a rate or concurrency limit"};
// The attempt joins the queue of host_limit. b: the length of that queue, including the attempt.
inline constexpr DomainEvent kAwaitingHost{"awaiting_host", Tone::undecided, Weight::detail,
                                           "holds operation {op} until a host has room: it is number {b} in the queue"};
// A retry that all else allows is within the retry budget: it counts as under way from now on. Or it is beyond. peer:
// who was asked last, b: attempts made.
inline constexpr DomainEvent kRetryAdmitted{"retry_admitted", Tone::plain, Weight::detail,
                                            "schedules a retry of operation {op} within the retry budget"};
inline constexpr DomainEvent kBudgetRefused{"budget_refused", Tone::failing, Weight::detail,
                                            "does not retry operation {op}: the retry budget is exhausted"};
// An attempt has timed out, but its thread still waits. peer: the called instance, b: the attempt.
inline constexpr DomainEvent kThreadBlocked{
    "thread_blocked", Tone::failing, Weight::detail,
    "cannot interrupt attempt {b} of operation {op}: it has timed out, but a thread still waits for {peer}"};
// Such a call returns to the caller's own thread. b: the timeout in nanoseconds.
inline constexpr DomainEvent kThreadUnblocked{"thread_unblocked", Tone::plain, Weight::detail,
                                              "continues operation {op}: its timed-out call to {peer} has returned"};
// The cache answers; nothing is asked. b: how old the answer is, in nanoseconds.
inline constexpr DomainEvent kCacheHit{"cache_hit", Tone::plain, Weight::detail,
                                       "serves operation {op} from its cache"};

// Of a host among those that are called. peer: the host, a: an OutlierReason, b: how many are ejected now.
inline constexpr DomainEvent kHostEjected{
    "host_ejected", Tone::failing, Weight::story,
    "ejects {peer}[: {a|too many consecutive failures|success rate far below the "
    "other hosts|failure percentage too high|||max_fails is reached|until its trial request succeeds}]"};
inline constexpr DomainEvent kHostRestored{"host_restored", Tone::serving, Weight::story,
                                           "returns {peer} to load balancing[: {a||||the ejection time has elapsed|a "
                                           "health check passed||its trial request succeeded}]"};
// The caller follows a change of the endpoint list, and forgets what it knew of the host. peer: the host.
inline constexpr DomainEvent kHostListed{"host_listed", Tone::serving, Weight::detail,
                                         "finds {peer} on the endpoint list"};
inline constexpr DomainEvent kHostUnlisted{"host_unlisted", Tone::plain, Weight::detail,
                                           "no longer finds {peer} on the endpoint list"};
// So few hosts are in order that all are called again, or no longer. peer: an instance of the group, a: hosts in order,
// b: of how many.
inline constexpr DomainEvent kPanicBegan{"panic_began", Tone::failing, Weight::story,
                                         "enters panic mode and uses all hosts: only {a} of {b} healthy"};
inline constexpr DomainEvent kPanicEnded{"panic_ended", Tone::serving, Weight::story,
                                         "leaves panic mode: {a} of {b} healthy"};

// The policies that calls begun from now on go by. a: the route's timeout in nanoseconds (0: none), b: attempts at
// most, the first included; c: 0 when it starts, 1 when an operator has set them, and on top kBreakerChanged and
// kBudgetChanged where the settings of the breaker and those of the retry budget are then not those it started with.
inline constexpr std::int64_t kBreakerChanged = 2;
inline constexpr std::int64_t kBudgetChanged = 4;
inline constexpr DomainEvent kPoliciesSet{"policies_set", Tone::plain, Weight::detail,
                                          "applies its policies: at most {b} attempt{s} per request"};
// Directly before an attempt or refusal of a call that began before an update. Proxies do not record it.
inline constexpr DomainEvent kOldPoliciesUsed{"old_policies_used", Tone::plain, Weight::detail,
                                              "continues operation {op} under its previous policies"};
// They contradict one another: those before are kept.
inline constexpr DomainEvent kPoliciesRefused{"policies_refused", Tone::plain, Weight::story,
                                              "rejects the configuration update: conflicting policies"};

inline constexpr Name kTimeout{"timeout"};    // of an attempt, or the deadline of its call where that is earlier
inline constexpr Name kPause{"retry-pause"};  // before a further attempt
inline constexpr Name kTurn{"turn"};          // of a rate limit, or of the patience with a bulkhead
inline constexpr Name kHedge{"hedge"};        // a further try of an attempt that has no answer yet
inline constexpr Name kOutlierInterval{"outlier-interval"};  // hosts are judged and taken back

inline constexpr Name kInTransit{"transit"};         // the `delay` of a call
inline constexpr Name kStepDelayed{"step_delayed"};  // a step `delay`
inline constexpr Name kStepWorked{"step_worked"};    // a step `work`

inline constexpr Name kDelayDraws{"delay"};
inline constexpr Name kBackoffDraws{"backoff"};  // the random stream of the pauses
inline constexpr Name kBalanceDraws{"balance"};  // of the choice among endpoints
inline constexpr Name kThrottleDraws{"throttle"};

// The events above and those of breakers, for the table of node kinds.
inline constexpr DomainEvent kEvents[] = {kAttempted,
                                          kHedged,
                                          kRedirected,
                                          kGaveUp,
                                          kFellBack,
                                          kBreakerRefused,
                                          kThrottleRefused,
                                          kRateLimitRefused,
                                          kBulkheadRefused,
                                          kLimitRefused,
                                          kNoHost,
                                          kQueued,
                                          kRetryAdmitted,
                                          kBudgetRefused,
                                          kCacheHit,
                                          kBreakerForcedOpen,
                                          kBreakerDisabled,
                                          kBreakerMetricsOnly,
                                          kBreakerReset,
                                          kBreakerReached,
                                          kBreakerOpened,
                                          kBreakerProbing,
                                          kBreakerReopened,
                                          kBreakerOverdue,
                                          kBreakerClosed,
                                          kBreakerHeard,
                                          kBreakerReleased,
                                          kHostEjected,
                                          kHostRestored,
                                          kPanicBegan,
                                          kPanicEnded,
                                          kPoliciesSet,
                                          kPoliciesRefused,
                                          kOldPoliciesUsed,
                                          kAwaitingHost,
                                          kNoEndpoint,
                                          kHostListed,
                                          kHostUnlisted,
                                          kTooManyConnections,
                                          kConnectionsChanged,
                                          kThreadBlocked,
                                          kThreadUnblocked};
// Those events and the events of the node's own.
inline std::vector<DomainEvent> events_with(std::initializer_list<DomainEvent> own) {
  std::vector<DomainEvent> all(own);
  all.insert(all.end(), std::begin(kEvents), std::end(kEvents));
  return all;
}
// The orders to breakers, and those of the node's own.
inline std::vector<std::string_view> orders_with(std::initializer_list<Name> own) {
  std::vector<std::string_view> all;
  for (const Name order : own) all.push_back(order.text());
  for (const Name order : {kForceBreakerOpen, kDisableBreaker, kMeasureOnly, kResetBreaker})
    all.push_back(order.text());
  return all;
}

}  // namespace orrery::calls
