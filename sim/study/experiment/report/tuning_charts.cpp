#include "study/experiment/report/tuning_charts.h"

#include "study/experiment/report/pareto_chart.h"

namespace orrery::experiment {

std::vector<ReportChart> tuning_charts(const Experiment& experiment, const Summary& summary) {
  const std::vector<Objective>& objectives = experiment.tuning.objectives;
  if (objectives.size() < 2) return {};
  const auto axis = [](const Objective& one) { return ParetoAxis{one.name, one.unit, one.is_maximised}; };
  ParetoChart chart{axis(objectives[0]), axis(objectives[1])};
  for (const Finalist& one : summary.tuning.finalists) {
    const std::optional<Estimate>&x = one.objectives[0], &y = one.objectives[1];
    if (x && y && one.result <= Finalist::Result::missed_target)
      chart.points.push_back({experiment.levels[one.level].name, *x, *y, one.is_eligible(), one.is_best()});
  }
  if (chart.points.empty()) return {};
  return {{"Pareto front", draw_chart(chart),
           "Means of the finalists on the fresh seeds, with 95% confidence intervals. The numbers are the rows of the "
           "table. Along the front, one objective improves only at the cost of the other."}};
}

}  // namespace orrery::experiment
