// The effects of factors as data, in the form of answer_tables().
#pragma once

#include <nlohmann/json.hpp>

#include "study/experiment/analysis/summary.h"

namespace orrery::experiment {

inline constexpr const char* kEffectTables[] = {"conclusions", "effects", "contrasts", "reversals"};

// Adds those tables. They have rows if the summary has effects.
void add_effect_rows(nlohmann::ordered_json& tables, const Experiment& experiment, const Summary& summary);

}  // namespace orrery::experiment
