// What the call graph implies. A Reach tells where requests go; this adds whether a failure there comes back.
#pragma once

#include <map>

#include "parts/kit/system_graph.h"
#include "study/weak_points/report.h"

namespace orrery::weak_points {

// The groups that one operation of the client depends on. Each is optional or required.
std::map<const GroupSpec*, Need> needs_of(const GroupSpec& client, Name operation);

}  // namespace orrery::weak_points
