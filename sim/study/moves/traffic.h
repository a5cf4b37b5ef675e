// Which requests reach a group, for the moves that put new groups in their way.
#pragma once

#include <set>
#include <string_view>
#include <vector>

#include "parts/kit/system_graph.h"

namespace orrery::moves {

using Links = std::vector<const Link*>;
// An empty name stands for an operation that only a run reveals, such as the name of an event.
using OperationNames = std::set<std::string_view>;

Links links_into(const GroupSpec& group);
OperationNames sent_over(const Link& call);
OperationNames received_by(const GroupSpec& group);
// The step, or a step within it, makes the call.
bool uses_call(const steps::Step& step, const Link& call);

}  // namespace orrery::moves
