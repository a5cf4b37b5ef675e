// An incident is a burst of calls to one service that fail or hang.
#pragma once

#include "bridges/trace_import/limits/call_index.h"
#include "bridges/trace_import/limits/limits.h"

namespace orrery::trace_import {

// Takes all calls to one service, and sets `is_disturbed` of the traces that called it during an incident. The waits
// must be known, since a queue is no incident.
std::vector<RecordedIncident> find_incidents(IndexedCalls calls);

}  // namespace orrery::trace_import
