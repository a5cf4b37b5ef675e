// Settings that have a value for each instance of the target: "3 1 1", "backend-2=4" or, for flags, "backend-3".
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace orrery {

struct HostValueSyntax {
  std::int64_t low, high;
  std::int64_t unnamed;  // the value of an instance that a list of names omits
  bool is_flag = false;  // the text lists names, each of which gets the value 1
};
inline constexpr HostValueSyntax kHostLimits{0, 2147483647, 0}, kHostFlags{0, 1, 0, true};

// Empty, or an error message about the first wrong word.
std::string host_values_error(std::string_view text, const HostValueSyntax& syntax);
// The values of a valid text in the order of the instances. The last one applies to all further instances.
std::vector<std::int64_t> host_values(std::string_view text, const HostValueSyntax& syntax);
// `position` counts from 0. An empty list gives 0.
std::int64_t host_value_at(const std::vector<std::int64_t>& values, std::size_t position);
// Empty, or an error message about the first name in a valid text that is no instance of the group.
std::string unknown_host(std::string_view text, std::string_view group, std::size_t count);

}  // namespace orrery
