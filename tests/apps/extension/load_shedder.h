#pragma once

#include "parts/kit/node_kind.h"

namespace orrery {

NodeKind load_shedder_kind();

}  // namespace orrery
