// The Pareto plot of a batch with two objectives.
#pragma once

#include <string>
#include <vector>

#include "parts/kit/metric.h"
#include "study/experiment/analysis/statistics.h"
#include "view/picture.h"

namespace orrery::experiment {

struct ParetoAxis {
  std::string title;
  MetricUnit unit = MetricUnit::count;
  bool is_maximised = false;
};

struct ParetoPoint {
  std::string name;
  Estimate x, y;  // in base units; the point is left out unless both are finite
  bool meets_target = true;
  bool is_on_front = false;
};

// The points on the front are numbered from 1 in the order of `points`, so a table can refer to them.
struct ParetoChart {
  ParetoAxis x, y;
  std::vector<ParetoPoint> points = {};
};

// Without shapes if no point is finite.
picture::Diagram draw_chart(const ParetoChart& chart);

}  // namespace orrery::experiment
