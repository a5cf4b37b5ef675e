// A run identifies operations, events and topics by a hash of their names, so no two may have the same one.
#pragma once

#include <string>

#include "base/core/name.h"
#include "parts/kit/system_graph.h"

namespace orrery {

// Adds the group's names to those of the earlier groups. Returns the first collision; empty if there is none.
std::string name_collision_error(const GroupSpec& group, NameTable& names);

}  // namespace orrery
