// Which settings a remedy may change. The others describe the problem: the load, the work and the environment.
#pragma once

#include <span>
#include <string_view>

#include "parts/kit/system_graph.h"

namespace orrery::moves {

// Paths below a group or a call. A section stands for everything in it.
std::span<const std::string_view> given_settings();
bool is_given_setting(std::string_view key);

// False if the override changes the problem, or takes away a part that the system needs.
bool changes_design(const SystemGraph& system, std::string_view path, std::string_view value);

}  // namespace orrery::moves
