// Compares the files of arrivals and samples with the run that uses them.
#pragma once

#include <vector>

#include "base/input/recognised_input.h"
#include "scenario/language/fields.h"

namespace orrery {

// The files that `load` has read so far, each once. Warns of what their readers noticed, and of those that do not fit
// a run of this length; Duration::max() if the length is unknown.
std::vector<RecognisedInput> check_inputs(LoadContext& load, Duration run_for);

}  // namespace orrery
