// Refuses a system in which an operation can reach itself.
#pragma once

#include <vector>

#include "parts/kit/system_graph.h"
#include "scenario/language/fields.h"

namespace orrery {

// `entries` are those of the system's groups, in order. Returns false if it has reported an error.
bool check_recursion(LoadContext& load, const std::vector<const YamlEntry*>& entries, const SystemGraph& system);

}  // namespace orrery
