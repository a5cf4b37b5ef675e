// Locust's CSV files hold statistics, not requests. Arrivals and samples are reconstructed from their Aggregated rows.
#pragma once

#include <vector>

#include "base/input/log_table.h"

namespace orrery {

// The Aggregated rows that count at least one request.
Read<std::vector<bool>> select_locust_totals(LogTable& log);
// From PREFIX_stats_history.csv: each increase of the request count, spread evenly since the row before.
Read<Trace> read_locust_arrivals(LogTable& log);
// From PREFIX_stats.csv: evenly spaced quantiles in seconds, interpolated between the minimum and the percentiles.
Read<std::vector<double>> read_locust_percentiles(LogTable& log, std::optional<TimeUnit> unit);

}  // namespace orrery
