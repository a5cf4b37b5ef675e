// What the ledger's report means for the verdict (docs/repair/data.md).
#pragma once

#include <string_view>
#include <vector>

#include "run/result.h"

namespace orrery {

class Invariants;

// Adds to `result.invariants` what the checkers and the ledger have found. It marks the ledger's incidents that the
// scenario expects. The others are violations if the scenario asks for their invariant, or with `is_asked`.
void add_findings(const Scenario& scenario, const Invariants& invariants, const std::vector<AllowedMetric>& allowed,
                  bool is_asked, RunResult& result);

}  // namespace orrery
