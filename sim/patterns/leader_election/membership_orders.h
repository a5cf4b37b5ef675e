// The orders that an operator gives to a group with a leader, as verbs of faults: they strike and are over, and what
// becomes of an order is for the one who hears it.
#pragma once

#include <string>

#include "base/core/name.h"
#include "base/core/parameters.h"
#include "engine/faults/fault.h"
#include "engine/faults/fault_effects.h"

namespace orrery {

extern const Parameters transfer_options;
extern const Parameters join_options;

// Orders each node hit to hand over to the hit's peer. It makes no sense where none of them hears.
FaultUndo strike_transfer(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
std::string objection_to_transfer(const FaultEffects& effects, const FaultHit& hit);

// The nodes hit are those that the order is about. Each node of their group that has the role leader hears it: an
// operator cannot tell a leader that was deposed from the one that rules. It makes no sense where none hears.
FaultUndo strike_join(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
FaultUndo strike_leave(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
FaultUndo strike_promote_learner(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
std::string objection_to_change(const FaultEffects& effects, const FaultHit& hit);

}  // namespace orrery
