// The calls of a scenario, as the writers of call_settings.h take them. `name` is how the file refers to the scenario.
#pragma once

#include <string>
#include <vector>

#include "bridges/export/call_settings.h"
#include "scenario/scenario.h"

namespace orrery {

ExportedCall exported_call(const std::string& name, const Scenario& scenario, const Group& caller, const Call& call);
// One for each new system. Empty if the scenario has no facade, or several.
std::vector<ExportedCall> routes_of_facade(const std::string& name, const Scenario& scenario);

}  // namespace orrery
