// Workers by Little's law, which also holds for sampled traces. While a service is saturated all workers are busy, so
// their number is its throughput times the time for which a request holds one. A calm period shows that time.
#pragma once

#include "bridges/trace_import/limits/call_index.h"
#include "bridges/trace_import/limits/limits.h"

namespace orrery::trace_import {

// Takes the calls that one service served. If it finds a limit, it sets the waits of the saturated period.
Based<std::optional<std::int64_t>> infer_saturated_workers(IndexedCalls calls);

}  // namespace orrery::trace_import
