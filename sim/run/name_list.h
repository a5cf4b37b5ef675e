// Lists of nodes or numbers that fit a line.
#pragma once

#include <span>
#include <string>

namespace orrery {

// "server-1 to server-4, server-7", or "0 to 5, 7", in the given order. Three or more consecutive items become a range.
// A list that is still longer than about 50 columns ends with "and 12 more", which counts items.
std::string name_list(std::span<const std::string> items);

}  // namespace orrery
