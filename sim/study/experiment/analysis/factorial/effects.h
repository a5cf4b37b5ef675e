// The effects of an experiment's factors on one measure. docs/study/batches.md describes the method.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "study/experiment/analysis/factorial/anova.h"
#include "study/experiment/analysis/factorial/breakdown.h"

namespace orrery::experiment::factorial {

struct Effects {
  Design design = {};
  std::vector<std::size_t> factors = {};   // those with several values
  std::vector<Term> terms = {};            // by falling share
  Scale scale = Scale::difference;         // of the terms
  std::size_t levels = 0, seeds = 0;       // that the terms cover; fewer than all if some runs have no finite value
  std::vector<Breakdown> breakdowns = {};  // each factor alone, and by each other factor

  const Breakdown& breakdown(std::size_t factor, std::optional<std::size_t> by = {}) const;
  // The factor's best value against its worst, averaged over the other factors. Empty without two values to compare.
  Contrast main_effect(std::size_t factor) const;
  // For finding the largest main effect. More runs that give "never" exceed any difference between means.
  std::pair<bool, std::pair<bool, double>> size(std::size_t factor) const;
  // Whether some term or contrast of the factor is significant, and its effect is not negligible.
  bool matters(std::size_t factor) const;
  // Whether its effect is significant, but too small to matter.
  bool is_negligible(std::size_t factor) const;
  // Whether that holds for a factor of the term.
  bool is_negligible(const Term& term) const;
  // The factor with the largest main effect among those that matter.
  std::optional<std::size_t> largest() const;
  // Whether its effect reverses with some other factor, at any size.
  bool reverses(std::size_t factor) const;
  // The sum of the shares of the detected terms that contain all these factors.
  double share(std::vector<std::size_t> together) const;
};

Effects effects_of(const Grid& grid, const Design& design);

}  // namespace orrery::experiment::factorial
