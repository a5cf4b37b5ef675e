// Kinds whose protocol makes each node keep state on, or send to, every other. They get fewer nodes than a group may
// have. Only some kinds can grow during a run.
#pragma once

#include <string>

#include "parts/kit/system_graph.h"

namespace orrery {

// Empty unless the group is larger than its kind allows.
std::string size_limit_error(const GroupSpec& group);

// Whether any instance of the group can do the work of any other. Only such a group can grow.
bool has_interchangeable_instances(const GroupSpec& group);

}  // namespace orrery
