// The timer of a caller's connection request, and the event of its failure.
#pragma once

#include "services/calls/call_events.h"

namespace orrery::calls {

inline constexpr Name kConnectTimer{"connect"};
// The event of any caller with a connection pool. Its b is 0 after a timeout.
inline constexpr Name kConnectFailure{"connect_failed"};

}  // namespace orrery::calls
