// The varied settings as numbers, for the data files of a batch.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "study/experiment/experiment.h"

namespace orrery::experiment {

struct NumericFactor {
  std::string path;
  std::string_view unit;        // see BaseValue
  std::vector<double> numbers;  // one for each level

  std::string column() const { return path + " [" + std::string(unit) + "]"; }
};

// Each varied path whose values differ only in one quantity, in the order of Experiment::paths.
std::vector<NumericFactor> numeric_factors(const Experiment& experiment);

}  // namespace orrery::experiment
