// What an operator changes of an ambassador's endpoints while it runs, as verbs of faults: they strike and are over,
// and what was set holds until it is set anew, over restarts too.
//
//   - { at: 20s, remove-endpoint: ambassador, endpoint: backend-3 }
#pragma once

#include <string>

#include "base/core/name.h"
#include "base/core/parameters.h"
#include "engine/faults/fault.h"
#include "engine/faults/fault_effects.h"

namespace orrery {

extern const Parameters endpoint_options;  // endpoint
extern const Parameters weight_options;    // endpoint, weight

FaultUndo strike_add_endpoint(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
FaultUndo strike_remove_endpoint(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
FaultUndo strike_set_endpoint_weight(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);

}  // namespace orrery
