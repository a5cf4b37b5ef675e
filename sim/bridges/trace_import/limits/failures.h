// Failures that the caller ignores.
#pragma once

#include "bridges/trace_import/limits/call_index.h"
#include "bridges/trace_import/limits/limits.h"

namespace orrery::trace_import {

// Takes all calls from one service to another. The retries of all calls must be known.
Based<bool> infer_optional(IndexedCalls calls);

}  // namespace orrery::trace_import
