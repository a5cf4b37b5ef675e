// The metrics of the run over time, with the scenario's expectations drawn in.
#pragma once

#include <QPainterPath>

#include "models/job.h"
#include "view/series.h"
#include "views/common/time_view.h"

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
  bool isReady() const { return table_ != nullptr && !job_.isRunning(); }
  bool isComputing() const { return job_.isRunning(); }

 protected:
  int contentHeight() const override;
  void paintContent(QPainter& painter, const view::TimelineAxis& axis, const QRect& visible) override;
  void paintMoment(QPainter& painter, const view::TimelineAxis& axis, const QRect& visible) override;
  void paintOnTop(QPainter& painter, const view::TimelineAxis& axis, const QRect& visible) override;
  void paintGutter(QPainter& painter, const QRect& visible) override;
  Hit hitAt(const QPointF& at) override;
  void showEvent(QShowEvent* event) override;

 private:
  struct Scale {
    double least = 0, most = 1;
    QRectF plot;
    double yOf(double value) const { return plot.bottom() - (value - least) / (most - least) * plot.height(); }
  };
  double rowHeight() const;
  Scale scaleOf(std::size_t series, const view::TimelineAxis& axis) const;
  void paintBounds(QPainter& painter, const view::TimelineAxis& axis, std::size_t series, const Scale& scale) const;
  // The figures of the expectations and of the scale, out of the playhead's way.
  void paintFigures(QPainter& painter, const view::TimelineAxis& axis, std::size_t series, const Scale& scale) const;
  static QList<QPolygonF> piecesOf(const view::SeriesTable& table, std::size_t series, const view::TimelineAxis& axis,
                                   const Scale& scale);
  void paintLine(QPainter& painter, const QList<QPolygonF>& pieces, const Scale& scale, bool isOther) const;
  void followRun();
  void compute();
  void showState(const QString& text);

  Job job_;
  std::shared_ptr<const view::SeriesTable> table_;
  std::string otherPath_;
  view::SeriesTable other_;  // empty, or with the same rows as table_
  std::vector<std::string> wanted_;
  RecordId computed_{};  // how far the run was
  QString state_;        // what is said in place of charts
};

}  // namespace orrery::gui
