// The timer of a caller's unanswered connection request.
#pragma once

#include "services/calls/call_events.h"

namespace orrery::calls {

inline constexpr Name kConnectTimer{"connect"};

}  // namespace orrery::calls
