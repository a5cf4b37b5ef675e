// The backoff and jitter that explain the pauses before retries.
#pragma once

#include "import/limits/limits.h"

namespace orrery::tracing {

// `pauses[n]` holds those before retry n + 1, in nanoseconds. The result lacks `max_attempts`.
InferredRetry fit_backoff(const std::vector<std::vector<double>>& pauses);

}  // namespace orrery::tracing
