// Format 1 has an invariant about lost or repeated work for each kind. Format 2 has two, with a scope.
#pragma once

#include "scenario/migration/respelling.h"

namespace orrery::migration {

// Keeps the meaning of the scenario's expectations where a new name alone would change it. It precedes the renaming.
void migrate_merged_invariants(YamlNode& root, Respelling& respelling);

}  // namespace orrery::migration
