// Whether a fault can affect the nodes that it is aimed at.
#pragma once

#include <string>

#include "engine/faults/fault.h"
#include "scenario/scenario.h"

namespace orrery {

// Why the fault changes nothing for this group, as words that follow its name: "does not read its wall clock". Empty if
// it has an effect. Of a fault on a link the group is one that sends.
std::string why_unaffected(const Fault& fault, const Group& group);
bool uses_disk(const Group& group);

}  // namespace orrery
