// The invariants that an expectation or a target can name.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/faults/selector.h"
#include "parts/kit/system_graph.h"

namespace orrery {

// Each name once, including those that the system does not promise with its present settings. With `scope`,
// only those that are checked at this group.
std::vector<std::string> invariant_names(const SystemGraph& system, const GroupSpec* scope = nullptr);

struct ScopeError {
  std::string text, hint;
};
// Nothing if the scope names only whole groups at which the invariant is checked.
std::optional<ScopeError> scope_error(const SystemGraph& system, std::string_view invariant, const Selector& scope);

}  // namespace orrery
