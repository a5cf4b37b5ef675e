// The metrics of elections through a coordination service, and of scheduled jobs.
#pragma once

#include "parts/kit/metric.h"

namespace orrery {

extern const MetricFamily candidate_metrics;
extern const MetricFamily job_metrics;

}  // namespace orrery
