// What callers know about the instances of a supervised group. It follows their readiness after a delay.
#pragma once

#include <cstdint>
#include <vector>

#include "base/core/ids.h"

namespace orrery {

struct EndpointList {
  std::vector<bool> is_listed;  // by the position in the group
  std::uint64_t version = 1;    // grows with each change
  // The first node of each group that has its instances in these pods.
  std::vector<NodeId> pod_groups = {};
};

}  // namespace orrery
