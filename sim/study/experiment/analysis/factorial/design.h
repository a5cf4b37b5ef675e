// What the analysis needs to know about an experiment's factors and about one of its measures.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "study/experiment/analysis/factorial/grid.h"
#include "study/experiment/experiment.h"

namespace orrery::experiment::factorial {

// A study usually compares the values of an earlier role across those of a later one.
enum class Role : std::uint8_t { variant, choice, setting, size, environment, load };

struct Axis {
  Role role = Role::choice;
  std::vector<std::size_t> order = {};  // the factor's values, ascending if they are numbers
  std::vector<double> numbers = {};     // by value; empty unless they are numbers
  std::string unit = {};
  std::size_t baseline = 0;

  bool is_numeric() const { return !numbers.empty(); }
};

struct Design {
  std::vector<Axis> axes = {};  // by factor
  Scale scale = Scale::ratio;   // wherever the values allow it
  int better = -1;              // the sign of an improvement; without a good direction, it only sorts the values
  bool has_direction = true;    // if not, no conclusion may single out a winner
  std::size_t measures = 1;     // that share the error rate
};

// Whether the levels are all combinations of the factors, and more than the two that a paired test covers.
bool is_factorial(const Experiment& experiment);
Design design_of(const Experiment& experiment, std::size_t measure);
// 1 if the measure's metric declares that higher is better, -1 for lower, and 0 if it has no good direction.
// A quotient has the direction of its numerator.
int better_sign(const Measure& measure);

}  // namespace orrery::experiment::factorial
