// Counts the calls in a run of a draft, under the names that they have in the recording.
#pragma once

#include "bridges/export/traces/run_spans.h"
#include "bridges/trace_import/fit/structure.h"
#include "scenario/loader.h"

namespace orrery::trace_import {

// The scenario is that of the draft's text. Each attempt counts, as each has a span in a recording.
SimulatedCalls count_run_calls(const Draft& draft, const Scenario& scenario, const traces::RunSpans& spans);

}  // namespace orrery::trace_import
