#include "study/experiment/analysis/factorial/design.h"

#include <algorithm>
#include <numeric>

#include "base/text/words.h"
#include "study/experiment/planning/levels.h"
#include "study/experiment/planning/measures.h"

namespace orrery::experiment::factorial {

namespace {

bool is_variant(const Dimension& factor) { return factor.path == "variant" || factor.path == "scenario"; }

// Names such as v1 and v2 are not points on a scale; "200/s" and "poisson rate=200/s" are.
bool is_quantity(std::string_view value) {
  return value.find_first_of("-.0123456789") == 0 || value.find_first_of("= ") != std::string_view::npos;
}

Role role_of(const Dimension& factor, bool is_numeric, const Scenario& scenario) {
  if (is_variant(factor)) return Role::variant;
  const std::vector<std::string_view> keys = parts_between(factor.path, ".");
  if (keys.size() < 3 || keys[0] != "system") return Role::environment;
  const bool is_client = std::ranges::any_of(
      scenario.groups, [&](const Group& group) { return group.name == keys[1] && group.kind->has_operations; });
  if (keys[2] == "arrivals" || (is_client && keys[2] == "count")) return is_numeric ? Role::load : Role::environment;
  if (keys[2] == "keys" || keys[2] == "mix" || keys[2] == "service_time" || keys[2] == "error_rate")
    return Role::environment;
  if (!is_numeric) return Role::choice;
  return keys[2] == "count" ? Role::size : Role::setting;
}

Axis axis_for(const Experiment& experiment, std::size_t index) {
  const Dimension& factor = experiment.factors[index];
  Axis axis{.order = std::vector<std::size_t>(factor.values.size()),
            .baseline = coordinate_of(experiment, experiment.baseline, index)};
  std::iota(axis.order.begin(), axis.order.end(), 0);
  if (const auto numeric = numeric_values(factor.values, factor.path);
      numeric && !is_variant(factor) && is_quantity(factor.values.front())) {
    axis.numbers = numeric->numbers;
    axis.unit = numeric->unit.substr(0, numeric->unit.find_first_of(" ,}]"));
    std::ranges::stable_sort(axis.order, {}, [&](std::size_t value) { return axis.numbers[value]; });
  }
  axis.role = role_of(factor, axis.is_numeric(), experiment.levels.front().scenario);
  return axis;
}

}  // namespace

bool is_factorial(const Experiment& experiment) {
  std::size_t combinations = 1;
  for (const Dimension& factor : experiment.factors) combinations *= factor.values.size();
  return combinations > 2 && combinations == experiment.levels.size() && experiment.find.empty();
}

int better_sign(const Measure& measure) {
  const Metric* metric = metric_of(measure);
  const Better better = metric == nullptr ? Better::neither : metric->caption.better;
  return better == Better::neither ? 0 : better == Better::higher ? 1 : -1;
}

Design design_of(const Experiment& experiment, std::size_t measure) {
  const int better = better_sign(experiment.measures[measure]);
  Design design{.scale = experiment.measures[measure].unit == MetricUnit::percent ? Scale::difference : Scale::ratio,
                .better = better > 0 ? 1 : -1,
                .has_direction = better != 0,
                .measures = experiment.scalar_measures()};
  for (std::size_t factor = 0; factor < experiment.factors.size(); ++factor)
    design.axes.push_back(axis_for(experiment, factor));
  return design;
}

}  // namespace orrery::experiment::factorial
