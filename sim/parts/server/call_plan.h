// The steps that a service's `calls` stand for if it has no `handles`.
#pragma once

#include "base/core/parameters.h"
#include "parts/kit/steps.h"

namespace orrery {

// A service without data has committed once its other calls have succeeded, and by default publishes after that.
steps::Handler short_form_of_service(const ParameterValues& values);

}  // namespace orrery
