// The invariants that an expectation or a target can name.
#pragma once

#include <string>
#include <vector>

#include "parts/kit/system_graph.h"

namespace orrery {

// Each name once, including those that the system does not promise with its present settings. With `scope`,
// only those that are checked at this group.
std::vector<std::string> invariant_names(const SystemGraph& system, const GroupSpec* scope = nullptr);

}  // namespace orrery
