// The answer of a tuned batch in words and tables.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "study/experiment/analysis/summary.h"

namespace orrery::experiment {

// The first sentence names the winner or the Pareto front, or says why there is none.
std::string tuning_conclusion(const Experiment& experiment, const Summary& summary);
// The combinations, runs and seeds that the answer rests on.
std::string tuning_effort_text(const Experiment& experiment, const Summary& summary);
// Each value adds columns: the settings in which the finalists differ, the other measures, and the intervals.
enum class FinalistColumns : std::uint8_t { objectives, settings, measures, all };
// A header, and a numbered row for each of TuningResult::finalists.
TextTable finalist_table(const Experiment& experiment, const Summary& summary,
                         FinalistColumns columns = FinalistColumns::all);
// "winner", "front", "tied", "worse", "missed target", "no value" or "violated invariant".
std::string_view result_text(Finalist::Result result);

// `orrery run` always applies a variant if there are any. One that changes nothing gives the scenario itself.
std::string variant_to_run(const Scenario& scenario);
// The options of `orrery run` that select the level, such as "--set system.server.count=3", quoted for a shell. They
// include the batch's fixed settings and variant. If the scenario is varied, its name comes first.
std::vector<std::string> level_options(const Experiment& experiment, std::size_t level);
std::string options_line(const Experiment& experiment, std::size_t level);

}  // namespace orrery::experiment
