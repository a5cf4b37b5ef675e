// Expresses a shape in the steps of the scenario language.
#pragma once

#include <functional>
#include <vector>

#include "bridges/trace_import/model/draft.h"
#include "bridges/trace_import/model/shape.h"

namespace orrery::trace_import::model {

// `call_step` makes the step for the uses of one call.
using CallStep = std::function<DraftStep(const std::vector<const Use*>&)>;
std::vector<DraftStep> steps_of(const Shape& shape, const CallStep& call_step);

// Shortens the repetitions until the steps cannot make more calls than a handler may. Returns whether it had to.
bool limit_calls(std::vector<DraftStep>& steps);

}  // namespace orrery::trace_import::model
