// The steps that a service's `calls` stand for if it has no `handles`.
#pragma once

#include <span>
#include <vector>

#include "base/core/parameters.h"
#include "parts/kit/steps.h"

namespace orrery {

// One handler for each case of its CallChoice, so steps::find_handler() always finds one. A service without data has
// committed once its other calls have succeeded, and by default publishes after that.
std::vector<steps::Handler> short_forms_of_service(const ParameterValues& values);
// The first handler of a write that calls a store; null if there is none.
const steps::Handler* first_writing(std::span<const steps::Handler> handlers);

}  // namespace orrery
