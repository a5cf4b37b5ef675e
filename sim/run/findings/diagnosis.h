// Finds the mechanisms of supervised groups (run/findings/deployment_clues.h) behind an incident. Each harmed request
// is matched with the state of the instance that it called, or of the group in whose queue it waited.
#pragma once

#include "run/findings/incident.h"

namespace orrery::findings {

// A CPU quota accounts for much of this wait.
bool is_throttled(const Evidence& wait, const InstanceLog& instances);

// The mechanisms that many of the cases met, the most fundamental first. `blames` has one entry for each case.
std::vector<Sighting> diagnose_requests(std::span<const Case> cases, std::span<const Blame> blames,
                                        const RunFacts& run);

// Diagnoses a harm that has no requests, such as a lag. It also adds how a supervisor responded to the incident's
// fault.
void complete_diagnosis(Incident& incident, const RunFacts& run);

}  // namespace orrery::findings
