// The chart of a key's history, with one row for each client.
#pragma once

#include "view/requests/chart.h"
#include "view/requests/client_requests.h"

namespace orrery::requests {

// If the request's response is stale or impossible, the fewest operations that show this. Otherwise the latest
// operations on its key. Responses after the event `now` are not shown.
Chart history_chart(const run_file::RunFile& file, const ClientRequests& requests, const Access& request,
                    RecordId now = kNever);

inline constexpr std::string_view kHistoryDiagram = "history";

// The patterns' diagrams, and then the history of the key that a client has used last.
std::vector<picture::Offered<picture::DiagramSource>> lesson_diagrams_of(const run_file::RunFile& file);

}  // namespace orrery::requests
