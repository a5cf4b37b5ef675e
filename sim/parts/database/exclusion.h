// The servers that never promote themselves: `failover.exclude`, after Patroni's tag nofailover.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "base/core/context.h"
#include "base/core/parameters.h"

namespace orrery::database {

// Of the group of `ctx`, in order.
std::vector<NodeId> excluded_servers(const Context& ctx, const ParameterValues& values);
// As NodeKind::placement_misfit.
std::string exclusion_misfit(const ParameterValues& values, std::span<const std::string_view> zones);

}  // namespace orrery::database
