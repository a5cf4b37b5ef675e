// The number of requests that an instance of a service handles at once.
#pragma once

#include "import/limits/call_index.h"
#include "import/limits/limits.h"

namespace orrery::tracing {

// Takes all calls to one service, and sets their `queued` or `queued_before`.
Based<std::optional<std::int64_t>> infer_workers(IndexedCalls calls);

}  // namespace orrery::tracing
