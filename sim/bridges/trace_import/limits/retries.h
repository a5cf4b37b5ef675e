// A caller retries if a failure makes it repeat a call more often than a success does. That comparison tells retries
// from a loop that ignores failures.
#pragma once

#include "bridges/trace_import/limits/call_index.h"
#include "bridges/trace_import/limits/limits.h"

namespace orrery::trace_import {

// Takes all calls from one service to another, and sets `is_retry` and `held` of the retries.
std::optional<InferredRetry> infer_retry(IndexedCalls calls);

}  // namespace orrery::trace_import
