// A pool that the requests of a caller share. A call then starts just when a call of another request ends.
#pragma once

#include "bridges/trace_import/limits/call_index.h"
#include "bridges/trace_import/limits/limits.h"

namespace orrery::trace_import {

// Takes all calls from one service to another, and adds to their `held`. The caller's `queued` must be known.
Based<std::optional<std::int64_t>> infer_pool(IndexedCalls calls);

}  // namespace orrery::trace_import
