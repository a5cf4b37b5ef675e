// The nodes of a shard group form replica sets of equal size, in order.
#pragma once

#include <cstdint>

#include "core/parameters.h"

namespace orrery {

// 1 if the group is not divided into sets. Kinds without a directory place the replicas of each partition separately.
inline std::int64_t replica_set_size(const ParameterValues& values) {
  const bool has_sets = values.has("replication_factor") && values.declared().find("directory") != nullptr;
  return has_sets ? values.integer("replication_factor") : 1;
}

}  // namespace orrery
