// What an operator tells the circuit breakers of a group's calls, as a verb of faults: it strikes and is over. After
// resilience4j's transitionToForcedOpenState, transitionToDisabledState, transitionToMetricsOnlyState and reset. A
// breaker keeps what it was told in memory: after a restart of its node it is closed.
//
//   - { at: 10s, set-breaker: payments, call: database, state: forced-open }
#pragma once

#include <string>

#include "base/core/name.h"
#include "base/core/parameters.h"
#include "engine/faults/fault.h"
#include "engine/faults/fault_effects.h"

namespace orrery {

extern const Parameters breaker_order_options;

FaultUndo strike_set_breaker(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
// It makes no sense where none of the nodes hears.
std::string objection_to_set_breaker(const FaultEffects& effects, const FaultHit& hit);

}  // namespace orrery
