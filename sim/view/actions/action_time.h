// How long a user's fault lasts, and how long the run goes on, so that the action's consequence can be seen.
#pragma once

#include <string>
#include <vector>

#include "run/run_file/run_file.h"
#include "scenario/scenario.h"

namespace orrery::view {

// The longest wait before the system reacts to a failure of these nodes or groups: an election timeout, a session or a
// caller's timeout. These are the durations that are declared to bear on stalls.
Duration reactionTime(const Scenario& scenario, const std::vector<std::string>& targets);

// The default duration of a fault on them: a fifth of the run, but at least twice the reaction time.
Duration usualDuration(const run_file::RunFile& file, const std::vector<std::string>& targets);

// As overridesWith(), and with a longer `run_for` if the run would end before the action's consequence. Later
// faults that may find no target become optional.
std::vector<std::string> overridesOfAction(const run_file::RunFile& file, std::vector<std::string> settings,
                                           const std::vector<std::string>& faults, Instant at);

}  // namespace orrery::view
