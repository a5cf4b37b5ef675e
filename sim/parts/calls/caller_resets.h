// Besides a crash, two things make a caller discard its breakers and ejections. Neither has a Record for each of them.
#pragma once

#include "base/core/record.h"
#include "parts/calls/call_events.h"

namespace orrery::calls {

// An operator changes a proxy's endpoints.
inline constexpr EventOf<OfEndpoint> kEndpointAdded{"endpoint_added", Tone::serving, Weight::story,
                                                    "adds {endpoint} back to its endpoints"};
inline constexpr EventOf<OfEndpoint> kEndpointRemoved{"endpoint_removed", Tone::plain, Weight::story,
                                                      "removes {endpoint} from its endpoints"};

// The node restarts the callers whose policies have changed. If it has a breaker, it restarts all of them.
inline bool is_policy_update(const Record& record) {
  return record.name == kPoliciesSet.id() && kPoliciesSet.of(record).change != 0;
}

// The node forgets all that it has learnt about an endpoint. Both events have the fields OfEndpoint.
inline bool is_endpoint_removal(const Record& record) {
  return record.name == kEndpointRemoved.id() || record.name == kHostUnlisted.id();
}

}  // namespace orrery::calls
