// The setting of stores whose products can run without fsync. The engine's disk applies it.
#pragma once

#include "base/core/parameters.h"

namespace orrery {

inline constexpr Parameter kFsyncParameter{
    "disk.fsync", ParameterType::boolean, "true", "",
    "If false, a flush makes nothing durable. Linux writes the data back after about 30s, so a crash can lose the "
    "writes of that time"};

}  // namespace orrery
