// Recorded arrivals: when each came and, where it is known, how large it was and what it asked for.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/message.h"
#include "core/time.h"
#include "core/value_text.h"

namespace orrery {

struct Trace {
  struct Arrival {
    Duration at;            // from the start of the recording, never before the one that stands above it
    Bytes size = 0;         // 0: not recorded
    std::string operation;  // empty: not recorded
  };
  std::vector<Arrival> arrivals;
};

// A table with the column `time`, and `size` and `operation` where they were recorded; docs/reference/input-files.md
// lists the accepted forms. Timestamps become times since the earliest one. An empty size or operation was not
// recorded. Errors say file and line.
Read<std::shared_ptr<const Trace>> read_trace(std::string_view file, std::string_view directory);

}  // namespace orrery
