// Repeated-measures analysis of variance, with the seed as the subject. Each term is tested against its own variation
// between seeds. The Greenhouse-Geisser correction allows for unequal variances and correlations of the levels.
#pragma once

#include <optional>
#include <vector>

#include "study/experiment/analysis/comparison.h"
#include "study/experiment/analysis/factorial/grid.h"

namespace orrery::experiment::factorial {

// A main effect, or an interaction of two or three factors.
struct Term {
  std::vector<std::size_t> factors = {};  // ascending
  double share = 0;                       // of the variance between the scaled means of the levels
  double df = 0, df_error = 0;            // before they are multiplied by epsilon
  // Missing without variance between seeds.
  std::optional<double> f = {}, epsilon = {};
  std::optional<double> p = {}, p_adjusted = {};  // the latter is comparable with 5%
  LevelComparison::Result result = LevelComparison::Result::too_few_runs;

  bool is_detected() const {
    return result == LevelComparison::Result::significant || result == LevelComparison::Result::constant;
  }
};

// The terms by falling share. `grid` is complete. `error_share` is the part of the 5% error rate that they may use;
// the main effects get half of it, however many interactions there are.
std::vector<Term> anova(const Grid& grid, Scale scale, double error_share);

}  // namespace orrery::experiment::factorial
