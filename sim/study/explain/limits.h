// The map of limits: trials over the load and the length of the fault, for the design and for each remedy.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "study/explain/reruns.h"

namespace orrery::explain {

// Only the fault, the loads and the lengths.
Limits axes_of_limits(const Reruns& reruns);
// `on_cells` is called before each wave of runs.
Limits limits_of(const std::vector<Remedy>& remedies, Reruns& reruns,
                 const std::function<void(const Limits&)>& on_cells);

// Each cost of the cell, the most severe first: "7,477 failed".
std::vector<std::string> cost_labels(const LimitMap::Cell& cell);

}  // namespace orrery::explain
