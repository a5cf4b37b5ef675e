// Recorded arrivals from a table or a log.
#pragma once

#include <memory>
#include <string_view>

#include "core/trace.h"

namespace orrery {

// The arguments of `trace`.
struct TraceSource {
  std::string_view file;
  std::string_view column = {};  // of the times: a heading or a number from 1; empty: found by its name
  std::string_view unit = {};    // of plain numbers; empty: the unit in the heading, seconds, or Unix time
};

// Errors name the file and the line.
Read<std::shared_ptr<const Trace>> read_trace_source(const TraceSource& source, std::string_view directory);

}  // namespace orrery
