// An experiment as a results database stores it. The levels' names, scenarios and inputs are in tables instead.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "study/experiment/experiment.h"

namespace orrery::experiment {

std::string experiment_json(const Experiment& experiment);
// Nothing if the text is invalid or inconsistent. A missing key takes its default, so that keys can be added.
std::optional<Experiment> experiment_from_json(std::string_view text);

// The inverse of base_unit_text(); an unknown unit is a count.
MetricUnit unit_from(std::string_view text);

}  // namespace orrery::experiment
