// The verb `heal`, which ends other faults early.
#pragma once

#include <string_view>

#include "engine/faults/fault.h"

namespace orrery {

inline constexpr Name kHealVerb{"heal"};
inline constexpr std::string_view kAnyFault = "any";  // as its option `fault`

// It has no effect of its own: FaultInjector knows the active faults, and ends them.
inline FaultUndo strike_heal(FaultEffects&, const FaultHit&, const ParameterValues&) { return {}; }

}  // namespace orrery
