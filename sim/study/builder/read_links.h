// What a call may send. One to a read model carries only reads, and the caller's other calls must be in step with that.
#pragma once

#include <string>
#include <vector>

#include "study/builder/system_builder.h"

namespace orrery::builder {

// Whether the link would be a call to a read model that gets `carries: reads`.
bool carriesReads(const SystemBuilder& system, const GroupLink& link);
// The settings that a new link needs. A service that now calls a read model and a store sends the store its writes.
Overrides readsRouted(const SystemBuilder& system, const GroupLink& link);
// The settings that removing the link needs. If it took the reads from a store, the store gets them again.
Overrides readsRestored(const SystemBuilder& system, const GroupLink& link);
// The operations that a request to the group can have, with a read first if there is one. Empty: any.
std::vector<std::string> acceptedOperations(const SystemBuilder& system, const std::string& group);

}  // namespace orrery::builder
