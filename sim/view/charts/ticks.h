// The axis of a chart, and the one rule for its ticks.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

namespace orrery::charts {

// Maps the values from `low` to `high` to the pixels from `from` to `to`.
struct Axis {
  double low = 0, high = 1;  // low < high, and 0 < low if it is logarithmic
  double from = 0, to = 1;
  bool is_logarithmic = false;

  // A value beyond an end lies at that end.
  double at(double value) const;
};

// The smallest of 1, 2 and 5 times a power of ten that is not below `least`, which is positive.
double round_step(double least);

struct Tick {
  double value = 0;
  std::string text;
};

// Ascending ticks whose labels do not overlap. They are the `preferred` values if all of those fit, and otherwise
// multiples of a round step, or round values of each decade. An axis whose `to` is below its `from` is vertical.
std::vector<Tick> choose_ticks(const Axis& axis, const std::function<std::string(double)>& text_of,
                               std::span<const double> preferred = {});

}  // namespace orrery::charts
