// The links that the `of` of a metric can name.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenario/scenario.h"

namespace orrery {

// As LinkLoads::name, without the links of a platform file. A limit between two groups has a link for each pair of
// nodes, so only the nodes that occur in `wanted` are paired.
std::vector<std::string> link_names(const Scenario& scenario, std::string_view wanted);

}  // namespace orrery
