// From the conditions that a user writes, as maps or in words, to the target of an experiment.
#pragma once

#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "scenario/language/fields.h"
#include "study/experiment/experiment.h"
#include "study/experiment/planning/measures.h"
#include "study/experiment/planning/plan.h"

namespace orrery::experiment {

// An item of `target`, or the argument of --target. Errors go to the reporter.
ConditionText read_condition_node(LoadContext& load, const YamlNode& node, std::string place);

// Appends the measures that the conditions need and `asked` lacks. Returns the conditions without their bounds.
std::vector<Condition> add_target_measures(const std::vector<ConditionText>& texts, std::vector<AskedMeasure>& asked);

// Reads the bounds in the units of the experiment's measures, and looks for the invariants in its levels.
// The error is the text to show.
tl::expected<void, std::string> complete_target(Experiment& experiment, const std::vector<ConditionText>& texts);

}  // namespace orrery::experiment
