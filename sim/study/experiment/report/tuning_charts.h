// The charts of a tuned batch that belong to no single measure.
#pragma once

#include <vector>

#include "study/experiment/report/report_charts.h"

namespace orrery::experiment {

// The Pareto plot of the finalists. Empty unless a search with two objectives has finished.
std::vector<ReportChart> tuning_charts(const Experiment& experiment, const Summary& summary);

}  // namespace orrery::experiment
