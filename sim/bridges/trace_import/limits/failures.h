// Failures that the caller ignores.
#pragma once

#include "import/limits/call_index.h"
#include "import/limits/limits.h"

namespace orrery::tracing {

// Takes all calls from one service to another. The retries of all calls must be known.
Based<bool> infer_optional(IndexedCalls calls);

}  // namespace orrery::tracing
