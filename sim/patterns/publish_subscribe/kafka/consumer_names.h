// Timers and draws of consumers.
#pragma once

#include "core/name.h"

namespace orrery::pubsub {

inline constexpr Name kGroupHeartbeat{"group-heartbeat"};
inline constexpr Name kWorked{"worked-on"};  // the work on a message is over, but for its calls; or a pause is over
inline constexpr Name kRetryDraws{"poison-pause"};

}  // namespace orrery::pubsub
