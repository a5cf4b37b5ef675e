// Experiment files: a question to a scenario, with all that is needed to ask it again. `orrery describe experiment` has
// their keys.
#pragma once

#include <string>

#include <tl/expected.hpp>

#include "study/experiment/catalog.h"
#include "study/experiment/planning/plan.h"

namespace orrery::experiment {

// Every mistake is named, as the text to show.
// `is_tuned` says that the caller adds an objective, so the number of combinations has no limit.
tl::expected<Question, std::string> read_experiment(const std::string& path, bool is_tuned = false);
// The argument of --target: words, or a map with or without its braces. The error is as above.
tl::expected<ConditionText, std::string> read_condition(const std::string& text);

}  // namespace orrery::experiment
