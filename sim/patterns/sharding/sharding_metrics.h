// What moving data costs, and how evenly it lies.
#pragma once

#include "parts/kit/metric.h"

namespace orrery {

extern const MetricFamily sharding_metrics;  // of shards
extern const MetricFamily router_metrics;    // of routers
extern const MetricFamily move_metrics;      // of directories

}  // namespace orrery
