// The last stage. It puts an incident's faults and clues into words, for which it needs the scenario.
#pragma once

#include "base/core/sink.h"
#include "run/findings/incident.h"
#include "scenario/scenario.h"

namespace orrery::findings {

RunFinding worded(const Incident& incident, const Scenario& scenario, const SystemGraph& system, const RunInfo& info);

}  // namespace orrery::findings
