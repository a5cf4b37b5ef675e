// The backoff and jitter that explain the pauses before retries.
#pragma once

#include "bridges/trace_import/limits/limits.h"

namespace orrery::trace_import {

// `pauses[n]` holds those before retry n + 1, in nanoseconds. The result lacks `max_attempts`.
InferredRetry fit_backoff(const std::vector<std::vector<double>>& pauses);

}  // namespace orrery::trace_import
