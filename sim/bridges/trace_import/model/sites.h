// An operation with a general name, such as a proxy's, can behave differently for each step that calls it. It then
// needs several handlers.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "bridges/trace_import/model/reach.h"
#include "bridges/trace_import/model/requests.h"

namespace orrery::trace_import::model {

// The requests that one step, or a client, sends to one operation.
struct Site {
  std::size_t callee = 0;  // a position in Operations
  std::vector<Arrival> arrivals = {};
  TextId source = 0;  // the calling service, or the one that distinguishes the calling handler; 0 for a client
  std::int64_t caller_latency = 0;  // the median, divided by the step's repetitions; 0 for a client
  std::string_view speed = {};      // of the caller's branch
  std::size_t handler = 0;          // the one that serves it, once that is drafted
  TextId dependency = 0;            // of the nearest branch above it that has one
  Dependencies reached = {};
  Dependencies required = {};  // those of them on which an entry relies
};

// Divides sites of one operation into at most `most` groups of similar ones. The busiest site comes first.
// There are more groups only if a site would otherwise miss what it requires.
std::vector<std::vector<std::size_t>> group_sites(const std::vector<Site>& sites,
                                                  const std::vector<std::size_t>& positions, std::size_t most);

}  // namespace orrery::trace_import::model
