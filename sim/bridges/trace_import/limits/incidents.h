// An incident is a burst of calls to one service that fail or hang.
#pragma once

#include "import/limits/call_index.h"
#include "import/limits/limits.h"

namespace orrery::tracing {

// Takes all calls to one service, and sets `is_disturbed` of the traces that called it during an incident. The waits
// must be known, since a queue is no incident.
std::vector<RecordedIncident> find_incidents(IndexedCalls calls);

}  // namespace orrery::tracing
