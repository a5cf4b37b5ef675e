// Decides which harms a scenario accepts, and which violations only restate them.
#pragma once

#include <span>

#include "run/invariants.h"
#include "run/result.h"

namespace orrery {

// Whether such a harm can violate the invariant.
bool can_violate(SevereHarm harm, const std::string& invariant);

// Adds the ledger's damage to `result.harms`, gives all harms their status, and excuses the violations that follow from
// accepted harms. `result.invariants` must be complete. `allowing` is as HarmWatch::allowing_bounds.
void judge_harms(const Scenario& scenario, const Invariants& invariants, std::span<const MetricQuery* const> allowing,
                 RunResult& result);

}  // namespace orrery
