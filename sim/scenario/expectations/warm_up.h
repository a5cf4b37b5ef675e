// Which metrics exclude a scenario's `warm_up` when they name no period.
#pragma once

#include "base/core/time.h"
#include "parts/kit/metric.h"

namespace orrery {

// The part of `warm_up` that the metric excludes: none if that could hide damaged data or incorrect behaviour.
constexpr Duration warm_up_of(const Metric& metric, Duration warm_up) {
  return metric.is_final || metric.is_safety || is_of_data(metric.harm) ? Duration() : warm_up;
}

}  // namespace orrery
