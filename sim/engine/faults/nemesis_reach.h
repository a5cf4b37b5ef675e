// What a nemesis cannot inject at any seed.
#pragma once

#include <string_view>
#include <vector>

#include "engine/faults/nemesis.h"

namespace orrery {

// Those of its kinds for which no target group is large enough, or may have a node down. They refer into `nemesis`.
std::vector<std::string_view> impossible_kinds(const Nemesis& nemesis);

}  // namespace orrery
