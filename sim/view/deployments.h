// What the scene and the panel of instances share about a supervised group.
#pragma once

#include <cstdint>
#include <string>

#include "run/run_file/instances.h"
#include "scenario/scenario.h"
#include "view/picture.h"

namespace orrery::scene {

// The first node of the group that is scaled and rolled out for this one: its own, unless it is a sidecar. `first` is
// the first node of a supervised group. `scenario` can be nullptr.
NodeId pod_leader_of(const run_file::RunFile& file, const Scenario* scenario, NodeId first);
std::int64_t wanted_instances(const run_file::RunFile& file, NodeId pod_leader, RecordId until);

picture::Ink phase_ink(run_file::InstancePhase phase);
picture::Colour revision_colour(std::int64_t revision);

// Why the supervisor last restarted the instance: "out of memory". Empty if its process ended for another reason.
std::string_view restart_reason(const run_file::RunFile& file, const run_file::InstanceState& instance, RecordId until);

}  // namespace orrery::scene
