// The chart of one request: a row for each link with its attempts, and under it a row for each server with its waits.
#pragma once

#include "kit/system_graph.h"
#include "presentation/request_trace.h"
#include "presentation/requests/attempts.h"
#include "presentation/requests/chart.h"
#include "presentation/requests/history.h"

namespace orrery::requests {

// `hops` adds the messages that are no calls, such as replication and events. `system` may be nullptr. May throw
// SqliteError.
Chart request_chart(const run_file::RunFile& file, const Excerpt& excerpt, const Access& request,
                    std::span<const Attempt> attempts, std::span<const gui::Hop> hops, const SystemGraph* system);

}  // namespace orrery::requests
