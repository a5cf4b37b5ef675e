// What a `configure` fault sets: paths below its group, held against the calls of that group as the scenario's own text
// is.
#pragma once

#include <vector>

#include "scenario/language/fields.h"
#include "scenario/scenario.h"

namespace orrery {

// `node` is what stands behind `set`; `group` is the group that is hit. What is wrong is reported and left out.
std::vector<ConfigurationChange> read_configuration(LoadContext& load, const YamlNode& node, const Group& group);

// Whether the call policy cannot change at run time.
bool is_fixed_policy(std::string_view path);

}  // namespace orrery
