#include "study/experiment/planning/numeric_factors.h"

#include "study/experiment/planning/values.h"

namespace orrery::experiment {

std::vector<NumericFactor> numeric_factors(const Experiment& experiment) {
  std::vector<NumericFactor> factors;
  for (std::size_t i = 0; i < experiment.paths.size(); ++i) {
    NumericFactor factor{experiment.paths[i], {}, {}};
    std::vector<std::string> values;
    for (const Level& level : experiment.levels) {
      const auto base = base_value(level.values[i], experiment.paths[i]);
      if (!base) break;
      values.push_back(level.values[i]);
      factor.unit = base->unit;
      factor.numbers.push_back(base->number);
    }
    if (values.size() == experiment.levels.size() && numeric_values(values, experiment.paths[i]))
      factors.push_back(std::move(factor));
  }
  return factors;
}

}  // namespace orrery::experiment
