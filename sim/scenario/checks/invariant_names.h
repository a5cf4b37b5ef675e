// The invariants that an expectation or a target can name.
#pragma once

#include <string>
#include <vector>

#include "parts/kit/system_graph.h"

namespace orrery {

// Each name once, including those that the system does not promise with its present settings.
std::vector<std::string> invariant_names(const SystemGraph& system);

}  // namespace orrery
