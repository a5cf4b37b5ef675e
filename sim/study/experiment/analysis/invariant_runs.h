// What the runs of a level say about each invariant, for a target that names invariants.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "run/result.h"
#include "study/experiment/experiment.h"

namespace orrery::experiment {

// Records the state of each invariant in a run, unless it is an unexpected violation, which Diagnosis::kViolations has.
// It adds that of `no damage`, which a run checks only if its scenario expects it.
void add_invariant_states(Trial& trial, const RunResult& result);
// The state of an invariant with a scope, from the finding of an expectation that it holds.
Diagnosis invariant_state(const std::string& name, const Finding& finding);

// The number of runs in each state. An invariant that is not promised has no state.
struct InvariantRuns {
  std::size_t held = 0, violated = 0, not_checked = 0, not_exercised = 0;
  double violations = 0;  // in all runs together
};
using InvariantTally = std::map<std::string, InvariantRuns>;  // by name

// A violation that the scenario expects counts like any other, because a target asks which levels are sound.
InvariantTally tally_invariants(const std::vector<Diagnosis>& diagnoses);
// The entries that a condition names: one invariant, or "all", which includes neither `no damage` nor scopes.
InvariantTally named_invariants(const InvariantTally& tally, std::string_view name);

// Failed if any run violates a named invariant. Undecided if a run could not check one, or no run exercised any.
// A system without invariants meets "all", as it does in an expectation.
Verdict invariants_verdict(const InvariantTally& tally, std::string_view name);
// The reason for that verdict: "no-lost-writes is violated in 5 of 5 runs".
std::string invariants_reason(const InvariantTally& tally, std::string_view name, std::size_t runs);

}  // namespace orrery::experiment
