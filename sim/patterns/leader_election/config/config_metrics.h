// How fast a configuration change spreads, and how long instances run without it.
#pragma once

#include "parts/kit/metric.h"

namespace orrery::config {

extern const MetricFamily config_metrics;

}  // namespace orrery::config
