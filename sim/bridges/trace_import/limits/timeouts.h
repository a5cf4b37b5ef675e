// A timeout shows as unanswered calls that fail after the same time, which no call exceeds.
#pragma once

#include "bridges/trace_import/limits/call_index.h"
#include "bridges/trace_import/limits/limits.h"

namespace orrery::trace_import {

// Takes all calls from one service to another, and gives those that the timeout ended the status `timeout`.
Based<std::optional<Duration>> infer_timeout(IndexedCalls calls);

}  // namespace orrery::trace_import
