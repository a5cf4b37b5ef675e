// The answer of a tuned batch as data.
#pragma once

#include <nlohmann/json.hpp>

#include "study/experiment/analysis/summary.h"

namespace orrery::experiment {

// The tables `tuning`, `finalists` and `search` of answer_tables(). They have no rows unless a search has finished.
nlohmann::ordered_json tuning_tables(const Experiment& experiment, const Summary& summary);

nlohmann::ordered_json objective_json(const Objective& objective);

}  // namespace orrery::experiment
