// The number of requests that an instance of a service handles at once.
#pragma once

#include "bridges/trace_import/limits/call_index.h"
#include "bridges/trace_import/limits/limits.h"

namespace orrery::trace_import {

// Takes all calls to one service, and sets their `queued` or `queued_before`.
Based<std::optional<std::int64_t>> infer_workers(IndexedCalls calls);

}  // namespace orrery::trace_import
