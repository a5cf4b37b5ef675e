// A tab for the finalists of a tuned batch, one for the runs, and one for each plot of its report.
#pragma once

#include <vector>

#include <QTabWidget>

#include "study/experiment/report/report_charts.h"

namespace orrery::gui {

class RunsChart;

class ReportPlots final : public QTabWidget {
 public:
  ReportPlots(RunsChart& runs, QWidget& finalists, QWidget* parent);
  // Their tab is the first, and opens when it appears.
  void setFinalistsShown(bool areShown);
  void setCharts(const std::vector<experiment::ReportChart>& charts);
  QString caption() const { return tabWhatsThis(currentIndex()); }

 private:
  QWidget& finalists_;
  QWidgetList plots_;
};

}  // namespace orrery::gui
