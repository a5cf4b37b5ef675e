// Adds a fault to a scenario's text.
#pragma once

#include <string>

#include "study/builder/system_builder.h"

namespace orrery::builder {

// The nearest round time, in steps of about a hundredth of the span.
Instant roundedTime(Instant time, Duration span);

// `fault` has no time: "crash: server-1, for: 2s".
EditedText withNewFault(const SystemBuilder& system, const std::string& fault, Instant at);

}  // namespace orrery::builder
