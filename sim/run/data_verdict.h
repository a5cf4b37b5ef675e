// What the ledger's report means for the verdict (docs/repair/data.md).
#pragma once

#include <span>
#include <vector>

#include "run/result.h"

namespace orrery {

class Invariants;

// Adds to `result.invariants` and `result.harms` what the checkers and the ledger have found, and marks what the
// scenario accepts. `result.harms` has those of a HarmWatch, and `allowing` is as HarmWatch::allowing_bounds.
// Returns `result.invariants`, followed by a finding for each scoped_name() that an expectation has.
std::vector<InvariantFinding> add_findings(const Scenario& scenario, const Invariants& invariants,
                                           std::span<const MetricQuery* const> allowing, RunResult& result);

}  // namespace orrery
