// Which damage in the ledger's report the expectations of a scenario allow (docs/repair/data.md).
#pragma once

#include <span>

#include "run/invariants.h"
#include "run/result.h"

namespace orrery {

// Sets `is_expected` in the report. `allowing` is as HarmWatch::allowing_bounds.
void mark_allowed_damage(const Scenario& scenario, const Invariants& invariants,
                         std::span<const MetricQuery* const> allowing, DataReport& data);

}  // namespace orrery
