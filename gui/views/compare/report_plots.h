// A tab for the runs of a batch, and one for each plot of its report.
#pragma once

#include <vector>

#include <QTabWidget>

#include "experiment/report/report_charts.h"

namespace orrery::gui {

class RunsChart;

class ReportPlots final : public QTabWidget {
 public:
  ReportPlots(RunsChart& runs, QWidget* parent);
  void setCharts(const std::vector<experiment::ReportChart>& charts);
  QString caption() const { return tabWhatsThis(currentIndex()); }
};

}  // namespace orrery::gui
