// What menus and searches need to know before they put a fault on a group with a `deployment`.
#pragma once

#include <string>

#include "scenario/scenario.h"

namespace orrery::editing {

// Upper estimates, which include the group's sidecars. They are zero for a group without a supervisor.
struct SupervisorTimes {
  Duration detection = {};  // until probes have noticed a hung instance, and callers know
  Duration restart = {};    // until a process that ended is called again
  Duration scale_up = {};   // from a rise in load until a new instance is called; zero without an autoscaler
  Duration rollout = {};    // of a healthy version
};
SupervisorTimes supervisorTimes(const Scenario& scenario, std::string_view group);

// Faults without their times, such as "rolling-update: web". The bad version fails every request; where the kind has no
// setting for that, it never starts.
std::string rolloutFault(const Group& group);
std::string badVersionFault(const Group& group);

}  // namespace orrery::editing
