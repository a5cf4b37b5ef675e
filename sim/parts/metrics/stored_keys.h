// How keys are spread over stores, judged by the writes that the stores record.
#pragma once

#include "parts/kit/metric.h"

namespace orrery {

extern const MetricFamily stored_key_metrics;

}  // namespace orrery
