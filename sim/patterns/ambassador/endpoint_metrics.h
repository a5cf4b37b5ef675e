// Metrics of an endpoint as the proxies that call it see it, computed from their upstream logs.
#pragma once

#include "parts/kit/metric.h"

namespace orrery {

extern const MetricFamily endpoint_metrics;

}  // namespace orrery
