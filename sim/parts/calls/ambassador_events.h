// What an ambassador shows of itself, beside what it shows as one who calls (parts/calls/call_events.h).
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

struct RequestAccepted {
  NodeId caller = kNoNode;
  OperationNumber operation = 0;
  NodeId client = kNoNode;
  ORRERY_FIELDS(caller, operation, _, client);
};
// The access log begins here: a request came in.
inline constexpr EventOf<RequestAccepted> kAccepted{"accepted", Tone::plain, Weight::detail,
                                                    "accepts {caller}'s request for operation {operation}"};

struct RequestForwarded {
  NodeId caller = kNoNode;
  OperationNumber operation = 0;
  Duration delay = {};  // how long the proxy held the request
  NodeId client = kNoNode;
  ORRERY_FIELDS(caller, operation, delay, client);
};
inline constexpr EventOf<RequestForwarded> kForwarded{"forwarded", Tone::plain, Weight::detail,
                                                      "forwards {caller}'s request for operation {operation}"};

// A request's end, which is answered at the same instant. There is one for each kAccepted.
struct ProxyResponse {
  NodeId endpoint = kNoNode;  // whose answer ended the request, or none
  OperationNumber operation = 0;
  std::int64_t attempts = 0;
  Duration duration = {};  // at the proxy
  ORRERY_FIELDS(endpoint, operation, attempts, duration);
};
// well
inline constexpr EventOf<ProxyResponse> kAnswered{"proxy_answered", Tone::plain, Weight::detail,
                                                  "responds to operation {operation} after {attempts} attempt{s}"};
// 500 or 503: the endpoints failed it, or there are none
inline constexpr EventOf<ProxyResponse> kProxyFailed{"proxy_failed", Tone::failing, Weight::detail,
                                                     "fails operation {operation} after {attempts} attempt{s}"};
// 504: the route's timeout, or the last attempt's
inline constexpr EventOf<ProxyResponse> kProxyTimedOut{
    "proxy_timed_out", Tone::failing, Weight::detail,
    "fails operation {operation}: timed out after {attempts} attempt{s}"};
// 503: a limit or a policy turned it away
inline constexpr EventOf<ProxyResponse> kProxyOverflowed{"proxy_overflowed", Tone::failing, Weight::detail,
                                                         "rejects operation {operation}: limit reached"};

// Those ends, and the fields that count them, in the same order.
inline constexpr EventOf<ProxyResponse> kEnds[] = {kAnswered, kProxyFailed, kProxyTimedOut, kProxyOverflowed};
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

// Endpoints begin as members in good health.
using calls::kEndpointAdded;
using calls::kEndpointRemoved;
using orrery::kCheckFailed;
using orrery::kCheckPassed;

struct EndpointWeightSet {
  NodeId endpoint = kNoNode;
  std::int64_t weight = 0;  // decides its share of the calls from now on
  ORRERY_FIELDS(endpoint, weight, _, _);
};
inline constexpr EventOf<EndpointWeightSet> kEndpointWeightSet{
    "endpoint_weight_set", Tone::plain, Weight::story, "sets the load-balancing weight of {endpoint} to {weight}"};

// An operator's orders (faults/configuration.h). The subject is the endpoint.
inline constexpr Name kAddEndpoint{"add-endpoint"};
inline constexpr Name kRemoveEndpoint{"remove-endpoint"};
inline constexpr Name kSetEndpointWeight{"set-endpoint-weight"};  // value: its weight from now on

inline constexpr Name kOverhead{"overhead"};           // what the proxy itself spends on a request
inline constexpr Name kRouteTimeout{"route-timeout"};  // of a request that its host's processor works on
inline constexpr Name kCheckDue{"health-check"};
inline constexpr Name kCheckTimeout{"health-check-timeout"};

inline constexpr Name kOverheadDraws{"overhead"};

}  // namespace orrery::ambassador
