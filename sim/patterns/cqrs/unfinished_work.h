// The age of the work that a consumer has not finished, wherever that work is.
#pragma once

#include "parts/kit/metric.h"

namespace orrery {

extern const MetricFamily unfinished_work_metrics;

}  // namespace orrery
