// The result of a study in plain words. Each function returns whole sentences, the main result first.
#pragma once

#include <string>
#include <vector>

#include "study/experiment/analysis/wording/phrases.h"

namespace orrery::experiment::wording {

using Sentences = std::vector<std::string>;

// Empty if the effects add nothing to the comparisons between pairs of levels.
Sentences study_sentences(const Phrases& phrases);

// The trend, the optimum or the winner of the only factor. Empty if no difference is detected.
Sentences one_factor_sentences(const Phrases& phrases, const factorial::Breakdown& breakdown);

// Which value is better across the factor `by`, by how much, and where the lead changes.
Sentences two_factor_sentences(const Phrases& phrases, std::size_t factor, std::size_t by);
// The largest reversal. There must be one.
std::string reversal_sentence(const Phrases& phrases, std::size_t factor, std::size_t by);

}  // namespace orrery::experiment::wording
