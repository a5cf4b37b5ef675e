// The node kinds `bully` and `ring`.
#pragma once

#include "parts/kit/node_kind.h"

namespace orrery {

NodeKind bully_kind();
NodeKind ring_kind();

}  // namespace orrery
