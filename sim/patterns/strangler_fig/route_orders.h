// What an operator tells the controller of a migration, as verbs of faults.
#pragma once

#include <string>

#include "engine/faults/fault.h"
#include "engine/faults/fault_effects.h"

namespace orrery::strangler {

extern const Parameters set_route_options, release_route_options;

FaultUndo strike_set_route(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
FaultUndo strike_release_route(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
// An order makes no sense where no controller hears it.
std::string objection_to_route_order(const FaultEffects& effects, const FaultHit& hit);

}  // namespace orrery::strangler
