// Moves use the declared names of settings, but a scenario may give a setting by its product's name or by a default.
#pragma once

#include "analysis/moves/overrides.h"

namespace orrery::moves {

// Rewrites the overrides to change each setting where the scenario gives it. False if no override can do that.
[[nodiscard]] bool respell(const YamlNode& root, Overrides& overrides);

}  // namespace orrery::moves
