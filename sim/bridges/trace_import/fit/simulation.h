// Runs a draft from its text, and measures its operations from the run's spans.
#pragma once

#include <functional>
#include <vector>

#include "bridges/trace_import/fit/fit.h"
#include "bridges/trace_import/fit/structure.h"
#include "run/launch.h"
#include "scenario/loader.h"

namespace orrery::trace_import {

// Sets `simulated` in each operation, and returns the calls of the first run. Only the run's length differs from the
// text, to get enough samples. A backlog grows with time, so a `period` above zero asks for the medians of runs of that
// length instead of a long one. `on_progress` gets the share of the run that is done, inside launch().
tl::expected<SimulatedCalls, RunError> simulate_operations(const Draft& draft, const std::string& file_name,
                                                           Duration period, std::vector<OperationFit>& operations,
                                                           const std::function<void(double)>& on_progress);

}  // namespace orrery::trace_import
