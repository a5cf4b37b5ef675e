// A comparison at a glance: the conclusion with what was changed, the leading figures and one chart.
#pragma once

#include <QWidget>

#include "view/comparison/runs_compared.h"

class QTextBrowser;

namespace orrery::gui {

QColor trendColour(Trend trend);

class ComparisonSummary final : public QWidget {
  Q_OBJECT
 public:
  explicit ComparisonSummary(QWidget* parent);

  void showMessage(const QString& message);
  void showComparison(const view::RunsCompared& found);
  // All that it shows, as plain text.
  QString text() const;

 private:
  class Chart;

  QTextBrowser* words_;
  QTextBrowser* figures_;
  Chart* chart_;
};

}  // namespace orrery::gui
