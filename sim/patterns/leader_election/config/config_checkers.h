// The invariants of configuration watching.
#pragma once

#include <memory>
#include <vector>

#include "parts/kit/node_kind.h"

namespace orrery::config {

// None for a group without the section `config`.
std::vector<std::unique_ptr<Checker>> config_checkers(const CheckedGroup& group);

}  // namespace orrery::config
