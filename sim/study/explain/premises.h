// What a remedy assumes about operations whose effects the scenario does not model, such as `Charge` in a draft.
#pragma once

#include <string>
#include <vector>

#include "parts/kit/system_graph.h"

namespace orrery::explain {

// Clauses such as "it assumes that Charge can safely be repeated". No run can test them.
std::vector<std::string> premises_of(const SystemGraph& original, const SystemGraph& changed);

}  // namespace orrery::explain
