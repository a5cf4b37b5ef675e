// What the ledger's report means for the verdict (docs/repair/data.md).
#pragma once

#include <span>
#include <string_view>

#include "run/result.h"

namespace orrery {

class Invariants;

// Whether the scenario names the invariant in an expectation; with `is_violated`, in one that it is violated.
bool expects_invariant(const Scenario& scenario, std::string_view invariant, bool is_violated);

// Adds to `result.invariants` and `result.harms` what the checkers and the ledger have found, and marks what the
// scenario accepts. `result.harms` has those of a HarmWatch, and `allowing` is as HarmWatch::allowing_bounds.
void add_findings(const Scenario& scenario, const Invariants& invariants, std::span<const MetricQuery* const> allowing,
                  RunResult& result);

}  // namespace orrery
