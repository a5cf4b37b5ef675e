// Finds the group that limits a run's capacity, and the queues that are still growing when it ends.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "run/metrics.h"
#include "run/result.h"
#include "run/terminal.h"
#include "scenario/scenario.h"

namespace orrery {

inline constexpr double kNearlySaturated = 0.9;  // a utilisation

// For load_finding().
std::vector<MetricQuery> load_queries(const Scenario& scenario);
LoadFinding load_finding(const Scenario& scenario, const Metrics& metrics, std::size_t first_query);

// The lines "Load" of a report; empty unless a queue is growing or a group is nearly saturated.
std::string load_text(std::span<const RunResult> results, const Page& page);

}  // namespace orrery
