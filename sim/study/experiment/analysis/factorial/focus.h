// Chooses what the first sentence of a study is about.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "study/experiment/analysis/factorial/effects.h"

namespace orrery::experiment::factorial {

// The design that the study compares, by the load or other factor that it is compared across.
// Null if the study tunes three or more settings, none of which stands out as the design.
const Breakdown* focus_of(const Effects& effects);

// As few values as possible, such that at each step no value beats one of them significantly.
// So there are several only if the lead really changes, and none if nothing differs.
std::set<std::size_t> covering_values(const Breakdown& breakdown, int better);

struct Leader {
  std::size_t value = 0;
  std::vector<std::size_t> steps = {};  // at which it has the best mean; not empty
};
// In the order of their first steps. Of equal means, that of a `preferred` anchor leads.
std::vector<Leader> leaders_of(const Breakdown& breakdown, const std::set<std::size_t>& preferred);

// The values that have results, by their average rank over the steps.
std::vector<std::size_t> overall_ranking(const Breakdown& breakdown);

// Among some steps, the one with the largest significant gap in this direction.
std::optional<std::size_t> clearest_step(const Gap& gap, int direction, std::size_t begin, std::size_t end);

}  // namespace orrery::experiment::factorial
