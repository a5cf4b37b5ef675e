// Compares a run with a fault with the same run without it.
#pragma once

#include "study/weak_points/plan.h"

namespace orrery::weak_points {

// The costs in `dismissed` count as chance. The operations have no `need` yet.
Effect effect_between(const Observation& baseline, const Observation& run, const Timing& timing,
                      const std::vector<Cost>& dismissed = {});
void add_needs(Effect& effect, const Probe& probe, const SystemGraph& system);

// Too few requests reach the probe's targets during the fault to call it harmless.
bool meets_few_requests(const Probe& probe, const Observation& baseline, const SystemGraph& system);

// Requests were piling up when the fault ended, so a longer one may change the result.
bool is_building_up(const Cell& cell, const Observation& run);

// A system that has had no extra time to recover is not said to have failed at that.
Surprise surprise_of(const Cell& cell, bool had_time_to_recover);
// The operations that make the cell such a surprise.
std::vector<HarmedOperation> operations_behind(const Cell& cell, Surprise surprise);

// The most severe finding that counts towards the cost; nullptr if there is none.
const RunFinding* finding_about(Cost cost, const Observation& run);

}  // namespace orrery::weak_points
