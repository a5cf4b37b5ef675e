// The varied settings in a results database: the table `level_factors`, and columns of the views that show it.
#pragma once

#include <cstdint>
#include <vector>

#include "run/run_file/sqlite.h"
#include "study/experiment/experiment.h"

namespace orrery::experiment {

// `levels` are the numbers of the experiment's levels in the database. The rows and columns of earlier batches stay,
// because their runs stay too. Throws SqliteError.
void write_factors(Database& database, const Experiment& experiment, const std::vector<std::int64_t>& levels);

}  // namespace orrery::experiment
