// An operator's orders to a sharded store: shards come, go, or are given up. Any shard of the group that runs hears the
// order and passes it on to the directory.
#pragma once

#include <string>

#include "engine/faults/fault.h"
#include "engine/faults/fault_effects.h"

namespace orrery {

FaultUndo strike_add_shard(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
FaultUndo strike_remove_shard(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
FaultUndo strike_abandon_shard(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
extern const Parameters range_options;  // whose range is meant
extern const Parameters move_options;
FaultUndo strike_move_range(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
FaultUndo strike_split_range(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
// This one goes to the named Redis replica itself.
extern const Parameters failover_options;
FaultUndo strike_cluster_failover(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
std::string objection_to_failover(const FaultEffects& effects, const FaultHit& hit);
// Nobody of the group is there to hear it.
std::string objection_to_shard_order(const FaultEffects& effects, const FaultHit& hit);

}  // namespace orrery
