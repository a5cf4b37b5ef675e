// Finds, by bisection, the levels around the largest or smallest value that meets a target.
#pragma once

#include <functional>
#include <string>

#include <tl/expected.hpp>

#include "study/experiment/analysis/summary.h"
#include "study/experiment/planning/plan.h"

namespace orrery::experiment {

// Runs an experiment, and sets its seeds to those that it needed. The error is the text to show.
using LevelRunner = std::function<tl::expected<Summary, std::string>(Experiment& experiment)>;

// The question with only those values of the searched factor that the search has run: both ends, and the neighbours at
// each limit and at the ends of its interval. Each combination of the other factors is a design with its own limit, and
// runs at all these values. The search assumes that the target is met on one side of a limit only.
tl::expected<Question, std::string> search_levels(Question question, const LevelRunner& run);

}  // namespace orrery::experiment
