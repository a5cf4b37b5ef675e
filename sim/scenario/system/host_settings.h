// Checks the call policies that have a value for each instance against the size of the target group.
#pragma once

#include <string_view>

#include "scenario/system/read_calls.h"

namespace orrery {

// `policy` is the path of any call policy, and `count` the number of instances of `target`.
void check_host_setting(LoadContext& load, std::string_view policy, const YamlNode& value, std::string_view target,
                        std::size_t count);
// The same for all policies of an entry of `calls`.
void check_host_settings(LoadContext& load, const YamlEntry& call, std::size_t count);

}  // namespace orrery
