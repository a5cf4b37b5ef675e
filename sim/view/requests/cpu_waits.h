// The part of a server's work on a request in which it had no processor.
#pragma once

#include <vector>

#include "run/run_file/run_file.h"
#include "view/requests/chart.h"

namespace orrery::requests {

// Divides the bar of some work at the intervals in which the quota stopped it, and notes the time that it lost to other
// work. Returns the bar as it is if the node's processors are unlimited.
std::vector<Bar> with_cpu_waits(const run_file::RunFile& file, NodeId node, Bar work);

}  // namespace orrery::requests
