// Validates the links among groups against the roles that their kinds declare.
#pragma once

#include <string>
#include <vector>

#include "kit/system_graph.h"

namespace orrery {

struct LinkError {
  const GroupSpec* group = nullptr;
  std::string text;  // names the offending key
};

std::vector<LinkError> link_errors(const SystemGraph& system);

}  // namespace orrery
