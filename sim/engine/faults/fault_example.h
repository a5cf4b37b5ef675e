#pragma once

#include <string>

#include "engine/faults/fault.h"

namespace orrery {

// A value of the type to begin with: "20ms".
std::string_view example_value(ParameterType type);
// The options that a fault of this verb must have, with values to begin with: ", factor: 10". May be empty.
std::string example_options(const FaultVerb& verb);

}  // namespace orrery
