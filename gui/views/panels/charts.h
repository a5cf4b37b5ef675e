// Paints charts::MetricCharts, which it computes on another thread.
#pragma once

#include "models/job.h"
#include "view/charts/metric_charts.h"
#include "views/common/time_view.h"
#include "views/panels/lane_painter.h"

namespace orrery::gui {

class ChartsView final : public TimeView {
  Q_OBJECT
 public:
  ChartsView(RunSession& session, QWidget* parent);

  // Adds another finished run as dashed lines, and gives each chart the whole height. Call it before the view is shown.
  void compareWith(const std::string& runFile) { otherPath_ = runFile; }
  // Scrolls to the first of these expectations or metrics that has a chart. They are named as in RunsCompared.
  void scrollToFirstOf(std::vector<std::string> names);

  QString textEquivalent() const override;
  bool isReady() const { return charts_ != nullptr && !job_.isRunning(); }
  bool isComputing() const { return job_.isRunning(); }

 protected:
  int contentHeight() const override { return static_cast<int>(lanes_.bottom()); }
  void paintContent(QPainter& painter, const view::TimelineAxis& axis, const QRect& visible) override;
  void paintOnTop(QPainter& painter, const view::TimelineAxis& axis, const QRect& visible) override;
  void paintGutter(QPainter& painter, const QRect& visible) override;
  Hit hitAt(const QPointF& at) override;
  void showEvent(QShowEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  void layOut();
  void followRun();
  void compute();
  void showState(const QString& text);

  Job job_;
  std::unique_ptr<charts::MetricCharts> charts_;  // null, or read without an error
  LanePainter lanes_;                             // of charts_
  QTimer uncovering_;                             // limits how often the lanes follow the cover
  std::string otherPath_;
  std::vector<std::string> wanted_;
  RecordId computed_{};  // how far the run was
  QString state_;        // what is said in place of charts
};

}  // namespace orrery::gui
