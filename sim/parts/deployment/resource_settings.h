// The settings `deployment.resources` and `deployment.memory`.
#pragma once

#include "base/core/parameters.h"
#include "base/core/resource_spec.h"

namespace orrery::deployment {

// `values` are those of a supervised group. As in Kubernetes, a request that is unset equals its limit.
ResourceSpec resource_spec(const ParameterValues& values);

}  // namespace orrery::deployment
