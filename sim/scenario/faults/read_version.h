// The key `set` of a rolling update.
#pragma once

#include "engine/faults/fault.h"
#include "scenario/system/system.h"

namespace orrery {

// Fills in Fault::set and Fault::version, or reports what is wrong. `system` is the scenario's valid `system`.
void read_version(LoadContext& load, const YamlNode& set, const YamlNode& system, const Group& group, Fault& fault);

}  // namespace orrery
