// The timer of a caller's connection request, and the events of failed connections.
#pragma once

#include "parts/calls/call_events.h"

namespace orrery::calls {

inline constexpr Name kConnectTimer{"connect"};
// The event of any caller with a connection pool. Its b is 0 after a timeout.
inline constexpr Name kConnectFailure{"connect_failed"};
// Such a caller has used a connection that its peer no longer had. Its b is 1 if a reboot was the reason.
inline constexpr Name kStaleReuse{"stale_connection"};

}  // namespace orrery::calls
