// Paints experiment::RunsChart. A click on a dot, or the arrow keys and Return, choose its run.
#pragma once

#include <optional>

#include <QWidget>

#include "study/experiment/report/runs_chart.h"
#include "views/common/text_equivalent.h"

namespace orrery::gui {

class RunsChart final : public QWidget, public TextEquivalent {
  Q_OBJECT
 public:
  explicit RunsChart(QWidget* parent);

  void show(experiment::RunsChart chart);

  QString textEquivalent() const override;
  QSize sizeHint() const override { return {760, 340}; }
  // Where the dot of a run is.
  QPointF placeOf(std::size_t level, const experiment::SeedFigure& run) const;

 signals:
  void chosen(std::size_t level, std::uint64_t seed, bool isCompared);
  void reached(QPoint dot);  // by the keyboard

 protected:
  bool event(QEvent* event) override;
  void paintEvent(QPaintEvent*) override;
  void moveEvent(QMoveEvent*) override { update(); }
  void keyPressEvent(QKeyEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;

 private:
  // The chart at the widget's present size.
  const experiment::RunsChart& chart() const;
  std::optional<experiment::RunDot> dotAt(QPointF place) const;
  void fitHeight();

  mutable experiment::RunsChart chart_;
  std::optional<experiment::RunDot> pointed_;  // a run of chart_
};

}  // namespace orrery::gui
