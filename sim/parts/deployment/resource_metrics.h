// What supervised processes use of their processors and memory.
#pragma once

#include "parts/kit/metric.h"

namespace orrery::deployment {

extern const MetricFamily resource_metrics;

}  // namespace orrery::deployment
