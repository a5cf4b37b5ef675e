// What an ambassador shows of itself, beside what it shows as one who calls (parts/calls/call_events.h). In every event
// a is the number of the client's operation and c that client, where nothing else is said.
#pragma once

#include <cstddef>
#include <optional>

#include "base/core/context.h"
#include "engine/faults/fault_effects.h"
#include "parts/calls/call_events.h"
#include "parts/calls/caller_resets.h"
#include "parts/protocol/health_probe.h"
#include "parts/protocol/service_events.h"

namespace orrery::ambassador {

// Statistics since it started. Every request is active, and then counts in one of the four others.
inline constexpr Field kActive{"requests_active", ValueType::integer, {}, Shown::as_load, "{} in flight"};
inline constexpr Field kOk{"requests_ok"};
inline constexpr Field kFailed{"requests_failed"};
inline constexpr Field kTimedOut{"requests_timed_out"};
inline constexpr Field kOverflowed{"requests_overflowed"};
inline constexpr Field kHealthyEndpoints{"healthy_endpoints"};

// The access log. A request came in; peer: from whom.
inline constexpr DomainEvent kAccepted{"accepted", Tone::plain, Weight::detail,
                                       "accepts {peer}'s request for operation {op}"};
// It is given on; peer: from whom it is, b: how long it was held here, in nanoseconds.
inline constexpr DomainEvent kForwarded{"forwarded", Tone::plain, Weight::detail,
                                        "forwards {peer}'s request for operation {op}"};
// Its end, which is answered at the same instant: one of these for each kAccepted. peer: the endpoint whose answer
// ended it, or none; b: attempts made; c: how long it was here, in nanoseconds.
// well
inline constexpr DomainEvent kAnswered{"proxy_answered", Tone::plain, Weight::detail,
                                       "responds to operation {op} after {b} attempt{s}"};
// 500 or 503: the endpoints failed it, or there are none
inline constexpr DomainEvent kProxyFailed{"proxy_failed", Tone::failing, Weight::detail,
                                          "fails operation {op} after {b} attempt{s}"};
// 504: the route's timeout, or the last attempt's
inline constexpr DomainEvent kProxyTimedOut{"proxy_timed_out", Tone::failing, Weight::detail,
                                            "fails operation {op}: timed out after {b} attempt{s}"};
// 503: a limit or a policy turned it away
inline constexpr DomainEvent kProxyOverflowed{"proxy_overflowed", Tone::failing, Weight::detail,
                                              "rejects operation {op}: limit reached"};

// Those ends, and the fields that count them, in the same order.
inline constexpr DomainEvent kEnds[] = {kAnswered, kProxyFailed, kProxyTimedOut, kProxyOverflowed};
inline constexpr std::size_t kWaysToEnd = std::size(kEnds);
inline constexpr Field kCounts[kWaysToEnd] = {kOk, kFailed, kTimedOut, kOverflowed};
// Which of kEnds the Record is; nothing where it is none.
inline std::optional<std::size_t> end_of(const Record& record) {
  if (record.kind != RecordKind::event) return std::nullopt;
  for (std::size_t end = 0; end < kWaysToEnd; ++end)
    if (record.name == kEnds[end].id()) return end;
  return std::nullopt;
}

using calls::kBreakerChanged;
using calls::kBudgetChanged;
using calls::kPoliciesRefused;
using calls::kPoliciesSet;
// How often since it started; shown from the first time on.
using orrery::kUpdatesRejected;

// Endpoints, in peer. They begin as members in good health.
using calls::kEndpointAdded;
using calls::kEndpointRemoved;
using orrery::kCheckFailed;
using orrery::kCheckPassed;

// a: the weight by which it gets its share of the calls from now on.
inline constexpr DomainEvent kEndpointWeightSet{"endpoint_weight_set", Tone::plain, Weight::story,
                                                "sets the load-balancing weight of {peer} to {a}"};

// An operator's orders (faults/configuration.h); peer: which endpoint.
inline constexpr Name kAddEndpoint{"add-endpoint"};
inline constexpr Name kRemoveEndpoint{"remove-endpoint"};
inline constexpr Name kSetEndpointWeight{"set-endpoint-weight"};  // value: its weight from now on

inline constexpr Name kOverhead{"overhead"};           // what the proxy itself spends on a request
inline constexpr Name kRouteTimeout{"route-timeout"};  // of a request that its host's processor works on
inline constexpr Name kCheckDue{"health-check"};
inline constexpr Name kCheckTimeout{"health-check-timeout"};

inline constexpr Name kOverheadDraws{"overhead"};

}  // namespace orrery::ambassador
