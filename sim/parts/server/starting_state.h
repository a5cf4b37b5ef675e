// Settings for the state in which an instance starts. A kind gets them according to its roles.
#pragma once

#include "parts/kit/node_kind.h"

namespace orrery {

// Adds `cold_start` to a kind with a service time, and `initial_balance` to a table that can hold accounts.
void add_starting_state(NodeKind& kind);

}  // namespace orrery
