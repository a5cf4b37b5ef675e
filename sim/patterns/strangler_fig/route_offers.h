// What the window needs to offer the admin commands of a migration (engine/faults/command_offers.h).
#pragma once

#include "engine/faults/command_offers.h"

namespace orrery::strangler {

// The new services behind the migration's facades.
std::vector<std::string> routes_of_migration(const ParameterValues& migration);
// The options of set-route for the next step of the plan; no value after the last step.
std::optional<std::string> options_to_advance(const CommandMoment& moment);

}  // namespace orrery::strangler
