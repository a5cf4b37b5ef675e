// A draft's values in the scenario language.
#pragma once

#include <string>

#include "bridges/trace_import/model/draft.h"

namespace orrery::trace_import::model {

// To three significant digits or a whole number, without an exponent.
std::string number_yaml(double number);
// Only a share of 1 gives 100%.
std::string percent_yaml(double share);
std::string time_yaml(const DraftTime& time);

}  // namespace orrery::trace_import::model
