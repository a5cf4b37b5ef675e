// The settings of format 1 that format 2 lacks or refuses. None of them has an effect on today's model.
#pragma once

#include <vector>

#include "scenario/migration/migration.h"

namespace orrery::migration {

// Removes them from the groups, variants and knobs of a scenario that already has the current names.
void drop_removed_settings(YamlNode& scenario);
// `scenario` may have either format.
void drop_removed_overrides(const YamlNode& scenario, std::vector<Override>& overrides);

}  // namespace orrery::migration
