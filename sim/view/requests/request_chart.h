// The chart of one request: a row for each link with its attempts, and under it a row for each server with its waits.
// Each consumer has a row of its own. The bars cover every moment from the request's start to the end of its last span.
#pragma once

#include <span>

#include "parts/kit/system_graph.h"
#include "view/request_tree.h"
#include "view/requests/chart.h"
#include "view/requests/history.h"

namespace orrery::requests {

// `events` are those of RequestEvents. `system` may be nullptr. May throw SqliteError.
Chart request_chart(const run_file::RunFile& file, const Access& request, const RequestTree& tree,
                    std::span<const run_file::Event> events, const SystemGraph* system);

}  // namespace orrery::requests
