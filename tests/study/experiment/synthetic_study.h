// Studies whose values come from a formula instead of a simulation.
#pragma once

#include <cmath>
#include <functional>
#include <numbers>

#include "base/core/check.h"
#include "base/core/random.h"
#include "study/experiment/analysis/summary.h"
#include "study/experiment/planning/plan.h"

namespace orrery::test {

inline double standard_normal(RandomStream& random) {
  const double radius = std::sqrt(-2 * std::log(random.uniform_positive()));
  return radius * std::cos(2 * std::numbers::pi * random.uniform());
}

struct SyntheticStudy {
  using Formula = std::function<double(const std::vector<std::size_t>& values, std::size_t seed)>;

  // `varied` has the arguments of --vary.
  SyntheticStudy(const std::vector<std::string>& varied, std::size_t seeds, const Formula& formula) {
    std::vector<experiment::Factor> factors;
    factors.reserve(varied.size());
    for (const std::string& text : varied) factors.push_back(experiment::read_factor(text).value());
    ORRERY_CHECK(experiment::add_levels(plan, factors).has_value(), "valid factors");
    plan.measures.push_back({"attempts_per_call", MetricUnit::ratio, false, "cost"});
    for (const auto& factor : plan.factors) grid.sizes.push_back(factor.values.size());
    for (std::size_t level = 0; level < plan.levels.size(); ++level) {
      std::vector<std::size_t> values(factors.size());
      for (std::size_t factor = 0; factor < factors.size(); ++factor) values[factor] = grid.coordinate(level, factor);
      auto& row = grid.rows.emplace_back();
      for (std::size_t seed = 0; seed < seeds; ++seed) row.push_back(formula(values, seed));
    }
  }

  experiment::factorial::Effects effects() const { return effects_of(grid, experiment::factorial::design_of(plan, 0)); }

  experiment::Summary summary() const {
    std::vector<std::vector<experiment::SeedFigure>> levels(grid.rows.size());
    for (std::size_t level = 0; level < levels.size(); ++level)
      for (std::size_t seed = 0; seed < grid.seeds(); ++seed)
        if (!std::isnan(grid.rows[level][seed])) levels[level].push_back({seed, grid.rows[level][seed]});
    experiment::Summary summary;
    summary.figures.push_back(experiment::figures_of(levels));
    summary.effects.push_back(effects());
    return summary;
  }

  std::string headline() const { return measure_conclusion(plan, summary(), 0).headline; }

  experiment::Experiment plan;
  experiment::factorial::Grid grid;
};

// From one to three factors. The first has 3 to 5 values, and the others 2 to 4.
inline std::vector<std::string> random_factors(RandomStream& random, std::size_t count) {
  std::vector<std::string> varied{"system.user.arrivals.rate=1,2,3", "variant=1,2", "system.server.workers=1,2"};
  varied.resize(count);
  for (std::string& text : varied)
    for (const char* value : {",4", ",5"})
      if (random.chance(0.5)) text += value;
  return varied;
}

}  // namespace orrery::test
