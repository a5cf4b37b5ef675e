// Restarts, probes and readiness of supervised instances.
#pragma once

#include "parts/kit/metric.h"

namespace orrery::deployment {

extern const MetricFamily lifecycle_metrics;

}  // namespace orrery::deployment
