// A paired comparison of two sets of levels, such as two designs at one load, averaged over a third factor.
#pragma once

#include <cmath>
#include <utility>

#include "study/experiment/analysis/factorial/grid.h"
#include "study/experiment/analysis/statistics.h"

namespace orrery::experiment::factorial {

struct Contrast {
  Scale scale = Scale::difference;
  std::size_t seeds = 0;            // with a finite value on both sides; if 0, there are no means and no effect
  double mean = 0, other_mean = 0;  // for ratios, the geometric means of the levels' means
  Estimate effect = {};             // the difference, or the logarithm of the ratio; its interval is not corrected
  // The sign of the observed difference. "Never" is higher than any value, so the sign can be opposite to `effect`.
  int sign = 0;
  bool is_by_never = false;   // the counts of "never" give the sign
  bool is_identical = false;  // at every seed
  bool is_small = false;      // the means are practically equal
  double p = 1, p_adjusted = 1;

  // The sign if it is significant, and otherwise 0.
  int tested_direction() const { return p_adjusted < 1 - kConfidence ? sign : 0; }
  // The same, but also 0 if the difference is negligible. Conclusions follow this one.
  int direction() const { return is_small ? 0 : tested_direction(); }
  bool has_size() const { return seeds > 0 && !is_by_never; }
  // For finding the largest gap. A difference from 0, which has no ratio, exceeds every ratio.
  std::pair<bool, double> size() const { return {scale == Scale::difference && sign != 0, std::fabs(effect.value)}; }
  // The same with the sides exchanged.
  Contrast reversed() const;
};

using LevelPairs = std::vector<std::pair<std::size_t, std::size_t>>;

// The first levels against the second ones. `scale` is that of the design, so Scale::difference means percentages.
// Other measures use differences if a mean allows no ratio. The caller sets `p_adjusted`.
Contrast contrast_of(const Grid& grid, const LevelPairs& pairs, Scale scale);

}  // namespace orrery::experiment::factorial
