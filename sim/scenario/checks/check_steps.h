// Whether the operations and events that `handles` names agree with the rest of the system.
#pragma once

#include <string>

#include "parts/kit/system_graph.h"

namespace orrery {

// Of the requests that the group originates, and of its own steps. Empty if nothing is wrong.
std::string steps_error(const SystemGraph& system, const GroupSpec& group);

}  // namespace orrery
