// The one function through which the live page uses the simulator.
#pragma once

#include <string>
#include <string_view>

namespace orrery::web {

// Both are JSON objects. The request's member `do` names a handler; page/types.js describes the answers. A request that
// fails is answered by {"error": text}.
std::string answer(std::string_view request);

}  // namespace orrery::web
