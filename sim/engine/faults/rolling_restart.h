// Restarts nodes one after another, as an upgrade of a cluster does: at fixed times, or at the pace of a supervisor.
#pragma once

#include "base/core/parameters.h"
#include "engine/faults/fault.h"
#include "engine/faults/fault_effects.h"

namespace orrery {

inline constexpr Parameter kGraceOption{
    "grace", ParameterType::duration, "30s", "0ns..1h",
    "Time that a graceful shutdown may take. A process that has not drained by then, or by the time of its restart, is "
    "killed (Kubernetes: terminationGracePeriodSeconds)"};
extern const Parameters rolling_restart_options;

// Takes the first node down at once; each is down for `down` and keeps its disk, and the next one goes down `gap` after
// it is back. What is undone early (`for`, `during`) brings back the one that is down and leaves the rest alone.
FaultUndo strike_rolling_restart(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
// Up to the return of the last of so many nodes.
Duration rolling_restart_takes(std::size_t nodes, const ParameterValues& options);

// These hit the nodes of one supervised group. Undoing an update rolls it back.
FaultUndo strike_rolling_update(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
FaultUndo strike_rollout_undo(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
std::string objection_to_rollout_undo(const FaultEffects& effects, const FaultHit& hit);

}  // namespace orrery
