// The map of limits: trials over the load and the length of the fault, for the design and for each remedy.
#pragma once

#include <string>
#include <vector>

#include "analysis/explain/reruns.h"

namespace orrery::explain {

Limits limits_of(const std::vector<Remedy>& remedies, Reruns& reruns);

// Each cost of the cell, the most severe first: "7,477 failed".
std::vector<std::string> cost_labels(const LimitMap::Cell& cell);

}  // namespace orrery::explain
