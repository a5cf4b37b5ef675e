// Migrates the names that experiments, lessons and challenges hold outside their scenarios.
#pragma once

#include <string>

#include "scenario/migration/respelling.h"

namespace orrery::migration {

// None of them changes the version. Scenarios are named relative to `directory`.
void migrate_experiment(YamlNode& root, const std::string& directory, Respelling& respelling);
void migrate_lesson(YamlNode& root, const std::string& directory, Respelling& respelling);
void migrate_challenge(YamlNode& root, Respelling& respelling);

// The tree of a scenario beside such a file or in the library, in its own format. Empty if it cannot be read.
YamlNode named_scenario(const std::string& directory, const std::string& name);

}  // namespace orrery::migration
