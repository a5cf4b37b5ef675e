// A timeout shows as unanswered calls that fail after the same time, which no call exceeds.
#pragma once

#include "import/limits/call_index.h"
#include "import/limits/limits.h"

namespace orrery::tracing {

// Takes all calls from one service to another, and gives those that the timeout ended the status `timeout`.
Based<std::optional<Duration>> infer_timeout(IndexedCalls calls);

}  // namespace orrery::tracing
