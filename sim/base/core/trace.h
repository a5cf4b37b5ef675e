// Recorded arrivals: when each came and, where it is known, how large it was and what it asked for.
#pragma once

#include <string>
#include <vector>

#include "base/core/message.h"
#include "base/core/time.h"

namespace orrery {

struct Trace {
  struct Arrival {
    Duration at;            // from the start of the recording, never before the one that stands above it
    Bytes size = 0;         // 0: not recorded
    std::string operation;  // empty: not recorded
  };
  std::vector<Arrival> arrivals;
};

}  // namespace orrery
