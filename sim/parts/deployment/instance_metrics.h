// How many instances a group has, with or without a supervisor.
#pragma once

#include "parts/kit/metric.h"

namespace orrery::deployment {

extern const MetricFamily instance_metrics;

}  // namespace orrery::deployment
