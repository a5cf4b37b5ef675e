// The load that a recording shows, and the length of a run under it.
#pragma once

#include <string>
#include <vector>

#include "bridges/trace_import/model/draft.h"

namespace orrery::trace_import::model {

// Sets the client's arrivals, loads and rate, and the shares of the operations in its mix.
void set_load(const Recording& recording, const RecordedPeriod& period, bool calls_topic, DraftGroup& client);

// `slow_latency` is that of a slow request. Both rates are per second, and above 0.
Duration run_length(double requests, double calls, Duration slow_latency);

}  // namespace orrery::trace_import::model
