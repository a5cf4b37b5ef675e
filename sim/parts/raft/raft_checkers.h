// Every invariant of servers that replicate one log.
#pragma once

#include <memory>
#include <vector>

#include "parts/kit/node_kind.h"

namespace orrery {

std::vector<std::unique_ptr<Checker>> raft_checkers(const CheckedGroup& group);

}  // namespace orrery
