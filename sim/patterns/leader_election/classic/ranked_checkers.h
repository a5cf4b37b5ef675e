// The invariants of elections in which the highest id wins.
#pragma once

#include "parts/kit/node_kind.h"

namespace orrery {

std::vector<std::unique_ptr<Checker>> ranked_checkers(const CheckedGroup& group);

}  // namespace orrery
