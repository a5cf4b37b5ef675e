// What comes to an ambassador and what it sends on.
#pragma once

#include "parts/kit/metric.h"

namespace orrery {

extern const MetricFamily proxy_metrics;

}  // namespace orrery
