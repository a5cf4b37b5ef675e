// Hosts for balancers and health checks to choose among.
#pragma once

#include <string>

#include "parts/calls/policies/host_set.h"

namespace orrery::test {

// server-1, server-2 ...
inline HostSet hosts(int count, double panic_threshold = 0.5) {
  HostSet set(panic_threshold);
  for (int i = 1; i <= count; ++i) set.add("server-" + std::to_string(i));
  return set;
}

}  // namespace orrery::test
