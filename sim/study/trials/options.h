// The overrides that turn the user's run into another one. `orrery run` takes them as options.
#pragma once

#include <string>

#include "scenario/editing/overrides.h"
#include "scenario/scenario.h"

namespace orrery::trials {

// "--set system.api.workers=96"
std::string option_of(const Overrides& overrides);
// Both lists, without repeating an override.
Overrides followed_by(Overrides first, const Overrides& second);

// They switch off all faults, admin commands and the nemesis.
Overrides without_faults(const Scenario& scenario);
bool has_nemesis(const Scenario& scenario);
// "faults.probe", or "faults.probe-2" if the scenario already has a fault with that id.
std::string new_fault_path(const Scenario& scenario, std::string_view id);

}  // namespace orrery::trials
