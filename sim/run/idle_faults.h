// The words for what faults met. A fault that met nothing is idle: the run says nothing about surviving it.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "run/result.h"

namespace orrery {

// "blocked 12 messages", or "blocked no message".
std::string contacts_text(const FaultFinding& fault);
// The scenario's own faults that met nothing. A nemesis draws many, so it is no news if some of them miss.
std::vector<FaultFinding> idle_faults(const RunResult& result);
// The idle faults, those that were not due before the run ended, and a nemesis that has not struck.
std::vector<UntestedFault> untested_faults(const Scenario& scenario, const RunResult& result, bool has_nemesis_struck);
// To be appended to a verdict: "; the fault 'cut' was not tested". Empty if every fault was.
std::string idle_faults_clause(std::span<const RunResult> results);

}  // namespace orrery
