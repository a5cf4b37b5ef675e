// Which groups can affect which.
#pragma once

#include <set>

#include "parts/kit/system_graph.h"

namespace orrery::findings {

using GroupSet = std::set<const GroupSpec*>;

// The group, and all that it leads to by any links.
GroupSet dependencies_of(const GroupSpec& group);
// The same, with the servers that publish to one of those groups and their dependencies.
GroupSet sources_of(const GroupSpec& group, const SystemGraph& system);
// All groups that links connect with it, in either direction.
GroupSet component_of(const GroupSpec& group, const SystemGraph& system);

}  // namespace orrery::findings
