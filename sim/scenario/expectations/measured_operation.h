// `OPERATION of CLIENTS`, which restricts a metric to one operation.
#pragma once

#include <string>

#include "parts/kit/metric.h"
#include "parts/kit/system_graph.h"

namespace orrery {

// Why the metric cannot be measured for this operation of the group; empty if it can.
std::string operation_error(const Metric& metric, const GroupSpec& group, std::string_view operation);

}  // namespace orrery
