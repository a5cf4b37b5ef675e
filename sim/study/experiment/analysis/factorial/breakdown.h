// Compares the values of one factor at each value of another, and finds where their order reverses.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "study/experiment/analysis/factorial/contrast.h"
#include "study/experiment/analysis/factorial/design.h"

namespace orrery::experiment::factorial {

// A step is a position in the order of the factor `by`. Without that factor there is one step.

// One value of a factor against another.
struct Gap {
  std::vector<Contrast> steps = {};
  // The steps between which the size of the gap changes significantly. They are the first and the last step that have
  // a size, and the one with the largest size. Empty if no change is detected.
  std::vector<std::size_t> course = {};
};

// The gap is significant at two steps, with opposite signs, and at none between them.
struct Reversal {
  std::size_t value = 0, other = 0;
  std::size_t before = 0, after = 0;
  std::optional<double> crossing = {};  // interpolated, in the unit of `by`
};

struct Breakdown {
  std::size_t factor = 0;
  std::optional<std::size_t> by = {};
  std::vector<std::vector<std::size_t>> rankings = {};  // by step: the values that have results, the best first
  // The values that are compared with every other. With many values, these are the baseline and the extremes.
  std::vector<std::size_t> anchors = {};
  std::map<std::pair<std::size_t, std::size_t>, Gap> gaps = {};  // each pair once; the baseline is its second value
  std::vector<Reversal> reversals = {};                          // without a negligible side
  std::vector<Reversal> tested_reversals = {};                   // of any size, for the data files

  // Of two different values, at least one of which is an anchor.
  Gap gap(std::size_t value, std::size_t other) const;
  Contrast contrast(std::size_t value, std::size_t other, std::size_t step) const;
  // Whether some contrast is significant and not negligible.
  bool has_difference() const;
  bool has_tested_difference() const;
};

// Holm's correction covers all contrasts, which together may use `error_share` of the 5% error rate.
Breakdown breakdown_of(const Grid& grid, const Design& design, std::size_t factor, std::optional<std::size_t> by,
                       double error_share);

}  // namespace orrery::experiment::factorial
