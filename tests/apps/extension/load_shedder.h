#pragma once

#include "kit/node_kind.h"

namespace orrery {

NodeKind load_shedder_kind();

}  // namespace orrery
