// Calls at those who call, and requests at those who serve them.
#pragma once

#include "parts/kit/metric.h"

namespace orrery {

extern const MetricFamily call_metrics;     // of callers
extern const MetricFamily arrival_metrics;  // of services, as are the next two
extern const MetricFamily request_metrics;
extern const MetricFamily queue_metrics;

}  // namespace orrery
