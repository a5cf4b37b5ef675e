// The event of a lock's timeout. It is apart from the locks, so that metrics and pictures need not include those.
#pragma once

#include "parts/protocol/service_events.h"

namespace orrery::service {

inline constexpr EventOf<RequestWait> kLockTimedOut{"lock_timed_out", Tone::failing, Weight::detail,
                                                    "fails operation {operation}: the wait for the lock has timed out"};

}  // namespace orrery::service
