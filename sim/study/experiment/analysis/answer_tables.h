// The answer to an experiment's target as data. JSON, CSV and SQL all take their columns from here.
#pragma once

#include <nlohmann/json.hpp>

#include "study/experiment/analysis/summary.h"

namespace orrery::experiment {

// Maps the name of each table to its rows: flat objects with the same keys. A table that does not apply is empty.
nlohmann::ordered_json answer_tables(const Experiment& experiment, const Summary& summary);

}  // namespace orrery::experiment
