// What those who call services show of their calls. `client` and `operation` are those that a call is made for.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string_view>
#include <vector>

#include "base/core/context.h"
#include "parts/calls/breaker/breaker_events.h"
#include "parts/kit/client_records.h"

namespace orrery {
enum class OutlierReason : std::uint8_t;
}  // namespace orrery

namespace orrery::calls {

// A CallAttempt whose target is the next hop of a trace.
struct Attempted {
  NodeId next = kNoNode;
  OperationNumber operation = 0;
  std::int64_t attempt = 0;  // of its call, from 1
  NodeId client = kNoNode;
  ORRERY_FIELDS(next, operation, attempt, client);
};
// An attempt is sent.
inline constexpr EventOf<Attempted> kAttempted{"attempted", Tone::plain, Weight::detail,
                                               "sends operation {operation} to {next}: attempt {attempt}"};
// An attempt that has no answer yet sends a further try.
inline constexpr EventOf<CallAttempt> kHedged{
    "hedged", Tone::undecided, Weight::detail,
    "hedges operation {operation} to {target}: attempt {attempt} has no response yet"};
// The one that was asked named another, `target`, which is asked now.
inline constexpr EventOf<CallAttempt> kRedirected{
    "redirected", Tone::plain, Weight::detail,
    "follows a redirect to {target} for operation {operation}[: {from} is not the leader]"};

struct GaveUp {
  NodeId target = kNoNode;  // who was asked last
  OperationNumber operation = 0;
  std::int64_t attempts = 0;  // including those that a policy refused; 0: it was too late for any
  bool is_in_doubt = false;   // the call may have taken effect
  ORRERY_FIELDS(target, operation, attempts, is_in_doubt);
};
// No further attempt is made, and the call has failed unless a fallback follows.
inline constexpr EventOf<GaveUp> kGaveUp{
    "gave_up", Tone::failing, Weight::detail,
    "gives up on operation {operation} after {attempts} attempt{s}[; the last had no response within {unanswered}]"};

struct FallbackUsed {
  OperationNumber operation = 0;
  std::int64_t attempts = 0;
  NodeId client = kNoNode;
  ORRERY_FIELDS(_, operation, attempts, client);
};
// A fallback answers in place of the target.
inline constexpr EventOf<FallbackUsed> kFellBack{
    "fell_back", Tone::undecided, Weight::detail,
    "uses the fallback for operation {operation} after {attempts} attempt{s}"};
// Of a client: its operation ends ok, with a fallback for a part of the answer. It comes right before the operation's
// `ok`.
inline constexpr EventOf<FallbackUsed> kPartAnswered{
    client_history::kFallbackUsed, Tone::undecided, Weight::detail,
    "completes operation {operation} with a degraded (fallback) response"};

// As kBreakerRefused, by another policy of the caller's own.
inline constexpr EventOf<CallAttempt> kThrottleRefused{
    "throttle_refused", Tone::failing, Weight::detail,
    "rejects attempt {attempt} of operation {operation}: adaptive throttling"};
inline constexpr EventOf<CallAttempt> kRateLimitRefused{
    "rate_limit_refused", Tone::failing, Weight::detail,
    "rejects attempt {attempt} of operation {operation}: rate limit exceeded"};
// at once, or after it had waited
inline constexpr EventOf<CallAttempt> kBulkheadRefused{
    "bulkhead_refused", Tone::failing, Weight::detail,
    "rejects attempt {attempt} of operation {operation}: the bulkhead is full"};
// of a proxy: at once, or after it had waited
inline constexpr EventOf<CallAttempt> kLimitRefused{
    "limit_refused", Tone::failing, Weight::detail,
    "rejects attempt {attempt} of operation {operation}: connection or request limit reached"};
// every instance is out of order
inline constexpr EventOf<CallAttempt> kNoHost{"no_host", Tone::failing, Weight::detail,
                                              "has no healthy host for attempt {attempt} of operation {operation}"};
// In its place if the endpoint list of a supervised group is empty. `target` is the first node of that group.
inline constexpr EventOf<CallAttempt> kNoEndpoint{
    "no_endpoint", Tone::failing, Weight::detail,
    "knows no ready instance for attempt {attempt} of operation {operation}"};
// An attempt waits at a rate limit, a bulkhead or a proxy's limits; told once where it waits at several.
inline constexpr EventOf<CallAttempt> kQueued{
    "queued", Tone::plain, Weight::detail,
    "queues attempt {attempt} of operation {operation} at a rate or concurrency limit"};

struct TooManyConnections {
  NodeId target = kNoNode;
  OperationNumber operation = 0;
  ORRERY_FIELDS(target, operation, _, _);
};
// The called instance has no connection left.
inline constexpr EventOf<TooManyConnections> kTooManyConnections{
    "too_many_connections", Tone::failing, Weight::detail,
    "gets no connection for operation {operation}: {target} is at max_connections"};

struct ConnectionsChanged {
  NodeId server = kNoNode;
  std::int64_t change = 0;  // connections opened, or closed if negative
  std::int64_t total = 0;   // the server's, after the change
  ORRERY_FIELDS(server, change, total, _);
};
// Of a server with max_connections.
inline constexpr EventOf<ConnectionsChanged> kConnectionsChanged{
    "connections_changed", Tone::plain, Weight::detail,
    "changes its connections to {server} by {change}, which now has {total} open"};

struct AwaitingHost {
  OperationNumber operation = 0;
  std::int64_t queue_length = 0;  // including the attempt
  NodeId client = kNoNode;
  ORRERY_FIELDS(_, operation, queue_length, client);
};
// The attempt joins the queue of host_limit.
inline constexpr EventOf<AwaitingHost> kAwaitingHost{
    "awaiting_host", Tone::undecided, Weight::detail,
    "holds operation {operation} until a host has room: it is number {queue_length} in the queue"};

// A retry that all else allows is within the retry budget: it counts as under way from now on. Or it is beyond.
// `target` and `attempt` are those of the last attempt.
inline constexpr EventOf<CallAttempt> kRetryAdmitted{
    "retry_admitted", Tone::plain, Weight::detail,
    "schedules a retry of operation {operation} within the retry budget"};
inline constexpr EventOf<CallAttempt> kBudgetRefused{
    "budget_refused", Tone::failing, Weight::detail,
    "does not retry operation {operation}: the retry budget is exhausted"};
// An attempt has timed out, but its thread still waits.
inline constexpr EventOf<CallAttempt> kThreadBlocked{
    "thread_blocked", Tone::failing, Weight::detail,
    "cannot interrupt attempt {attempt} of operation {operation}: it has timed out, but a thread still waits for "
    "{target}"};

struct ThreadUnblocked {
  NodeId target = kNoNode;
  OperationNumber operation = 0;
  Duration timeout = {};
  NodeId client = kNoNode;
  ORRERY_FIELDS(target, operation, timeout, client);
};
// Such a call returns to the caller's own thread.
inline constexpr EventOf<ThreadUnblocked> kThreadUnblocked{
    "thread_unblocked", Tone::plain, Weight::detail,
    "continues operation {operation}: its timed-out call to {target} has returned"};

struct CacheHit {
  OperationNumber operation = 0;
  Duration age = {};  // of the answer
  NodeId client = kNoNode;
  ORRERY_FIELDS(_, operation, age, client);
};
// The cache answers; nothing is asked.
inline constexpr EventOf<CacheHit> kCacheHit{"cache_hit", Tone::plain, Weight::detail,
                                             "serves operation {operation} from its cache"};

// Of a host among those that are called.
struct EjectionChanged {
  NodeId host = kNoNode;
  OutlierReason reason = {};
  std::int64_t ejected = 0;  // hosts, after the change
  ORRERY_FIELDS(host, reason, ejected, _);
};
inline constexpr EventOf<EjectionChanged> kHostEjected{
    "host_ejected", Tone::failing, Weight::story,
    "ejects {host}[: {reason|too many consecutive failures|success rate far below the other hosts|failure percentage "
    "too high|||max_fails is reached|until its trial request succeeds}]"};
inline constexpr EventOf<EjectionChanged> kHostRestored{
    "host_restored", Tone::serving, Weight::story,
    "returns {host} to load balancing[: {reason||||the ejection time has elapsed|a health check passed||its trial "
    "request succeeded}]"};

struct OfEndpoint {
  NodeId endpoint = kNoNode;
  ORRERY_FIELDS(endpoint, _, _, _);
};
// The caller follows a change of the endpoint list, and forgets what it knew of the host.
inline constexpr EventOf<OfEndpoint> kHostListed{"host_listed", Tone::serving, Weight::detail,
                                                 "finds {endpoint} on the endpoint list"};
inline constexpr EventOf<OfEndpoint> kHostUnlisted{"host_unlisted", Tone::plain, Weight::detail,
                                                   "no longer finds {endpoint} on the endpoint list"};

struct PanicChanged {
  NodeId target = kNoNode;  // an instance of the group
  std::int64_t healthy = 0;
  std::int64_t hosts = 0;
  ORRERY_FIELDS(target, healthy, hosts, _);
};
// So few hosts are in order that all are called again, or no longer.
inline constexpr EventOf<PanicChanged> kPanicBegan{
    "panic_began", Tone::failing, Weight::story,
    "enters panic mode and uses all hosts: only {healthy} of {hosts} healthy"};
inline constexpr EventOf<PanicChanged> kPanicEnded{"panic_ended", Tone::serving, Weight::story,
                                                   "leaves panic mode: {healthy} of {hosts} healthy"};

// The settings of the breaker, or of the retry budget, are not those that the node started with.
inline constexpr std::int64_t kBreakerChanged = 2;
inline constexpr std::int64_t kBudgetChanged = 4;

struct PoliciesSet {
  Duration timeout = {};          // of the route; 0: none
  std::int64_t max_attempts = 0;  // including the first
  std::int64_t change = 0;        // 0 at the start; after an update 1, plus kBreakerChanged and kBudgetChanged
  ORRERY_FIELDS(_, timeout, max_attempts, change);
};
// The policies that calls begun from now on go by.
inline constexpr EventOf<PoliciesSet> kPoliciesSet{
    "policies_set", Tone::plain, Weight::detail, "applies its policies: at most {max_attempts} attempt{s} per request"};

struct OldPoliciesUsed {
  OperationNumber operation = 0;
  ORRERY_FIELDS(_, operation, _, _);
};
// Directly before an attempt or refusal of a call that began before an update. Proxies do not record it.
inline constexpr EventOf<OldPoliciesUsed> kOldPoliciesUsed{
    "old_policies_used", Tone::plain, Weight::detail, "continues operation {operation} under its previous policies"};
// They contradict one another: those before are kept.
inline constexpr EventOf<> kPoliciesRefused{"policies_refused", Tone::plain, Weight::story,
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
