// The invariants of an election through a coordination service.
#pragma once

#include "parts/kit/node_kind.h"

namespace orrery {

// For a group of any kind; none unless it has the section `election`.
std::vector<std::unique_ptr<Checker>> lease_checkers(const CheckedGroup& group);

}  // namespace orrery
