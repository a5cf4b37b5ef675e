// What is measured of a migration, from the events of facades, reconcilers and controllers.
#pragma once

#include "parts/kit/metric.h"

namespace orrery::strangler {

extern const MetricFamily facade_metrics, reconciler_metrics, migration_metrics;

}  // namespace orrery::strangler
