// Migrates a results database of format 2, whose settings, measures and diagnoses have the names of scenario format 1.
#pragma once

#include "run/run_file/sqlite.h"

namespace orrery::experiment {

// The texts of scenarios stay as they were run. Levels keep their names, because the stored report cites them.
// Throws SqliteError.
void migrate_names(Database& database);

}  // namespace orrery::experiment
