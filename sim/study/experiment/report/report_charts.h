// Chooses the charts for a measure.
#pragma once

#include <string>
#include <vector>

#include "study/experiment/analysis/summary.h"
#include "view/picture.h"

namespace orrery::experiment {

struct ReportChart {
  std::string title;
  picture::Diagram diagram;
  std::string caption;
};

std::vector<ReportChart> charts_of(const Experiment& experiment, const Summary& summary, const Store& store,
                                   std::size_t measure);

}  // namespace orrery::experiment
