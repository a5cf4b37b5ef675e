// The textbook breaker: resilience4j's rules, one for each called group, over a fixed number of recent calls.
#pragma once

#include "base/core/parameters.h"
#include "parts/calls/breaker/breaker_settings.h"

namespace orrery {

inline bool has_counting_breaker(const Call& call) {
  if (!call.policies.has("breaker")) return false;
  const BreakerSettings settings(call.policies);
  return settings.like == BreakerLike::resilience4j && settings.per == BreakerPer::target && !settings.window_time;
}

}  // namespace orrery
