// From the objectives that a user writes to those of an experiment. All errors are phrases.
#pragma once

#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "study/experiment/planning/measures.h"
#include "study/experiment/planning/plan.h"
#include "study/experiment/tuning/space.h"

namespace orrery::experiment {

// Fails if the objectives or the budget do not fit the rest of the question.
tl::expected<void, std::string> check_objectives(const Question& question, const std::vector<Factor>& factors);

// Whether an objective is computed from settings. `paths` are the varied ones.
bool is_cost(const std::string& text, const std::vector<std::string>& paths);

tuning::Space space_of(const std::vector<Factor>& factors);

// Appends the measures that the objectives need and `asked` lacks. The experiment needs only its paths.
tl::expected<void, std::string> add_objectives(Experiment& experiment, const Question& question,
                                               std::vector<AskedMeasure>& asked);

// Completes the objectives once the experiment has its levels and measures.
tl::expected<void, std::string> resolve_objectives(Experiment& experiment, const std::vector<Factor>& factors);

// The relative amount by which a value misses each bound of the condition, as in tuning::Score. A bound must hold
// whatever the omitted requests add. `left_out` is the share of requests that failed.
std::vector<double> excesses_of(const Condition& condition, MetricUnit unit, double value, const FigureRange& omitted,
                                double left_out);

}  // namespace orrery::experiment
