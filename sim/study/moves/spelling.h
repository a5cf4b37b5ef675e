// Moves use the declared names of settings, but a scenario may give a setting by its product's name or by a default.
#pragma once

#include "scenario/editing/overrides.h"

namespace orrery::moves {

// Rewrites the overrides to change each setting where the scenario gives it. False if no override can do that.
[[nodiscard]] bool respell(const YamlNode& root, Overrides& overrides);
// The group imitates a product that has no setting for this path, and always behaves in one way.
bool is_fixed_by_product(const YamlNode& root, std::string_view path);

}  // namespace orrery::moves
