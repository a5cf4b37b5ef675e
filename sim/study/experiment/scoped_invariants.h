// A target's conditions on an invariant of some groups, such as "no-lost-writes of db". A run judges them as
// expectations, which the batch adds to its scenario and takes out of its result again.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "run/result.h"
#include "scenario/scenario.h"
#include "study/experiment/experiment.h"

namespace orrery::experiment {

// Between an invariant and its groups.
inline constexpr std::string_view kScopeSeparator = " of ";

// As Condition::invariants, in the order of the target.
std::vector<std::string> scoped_invariants(const Experiment& experiment);
// The scopes must be valid selectors.
Scenario with_scoped_invariants(Scenario scenario, const Experiment& experiment);
// Removes the findings of those expectations, so that they do not affect the verdict, and returns their states.
std::vector<Diagnosis> take_scoped_states(RunResult& result, const Experiment& experiment);

}  // namespace orrery::experiment
