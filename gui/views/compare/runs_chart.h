// The runs of a batch as dots, a row for each level: how its figures are spread, where their mean lies, and which run
// is far from all others. A click on a dot chooses its run.
#pragma once

#include <optional>
#include <vector>

#include <QWidget>

#include "experiment/summary.h"
#include "views/common/text_equivalent.h"

namespace orrery::gui {

class RunsChart final : public QWidget, public TextEquivalent {
  Q_OBJECT
 public:
  explicit RunsChart(QWidget* parent);

  struct Level {
    QString name;
    std::vector<experiment::SeedFigure> runs;
    experiment::LevelFigures figures;
  };
  void show(MetricUnit unit, std::vector<Level> levels);

  QString textEquivalent() const override;
  QSize sizeHint() const override { return {760, 340}; }
  // Where the dot of a run is.
  QPointF placeOf(std::size_t level, const experiment::SeedFigure& run) const;

 signals:
  void chosen(std::size_t level, std::uint64_t seed);

 protected:
  bool event(QEvent* event) override;
  void paintEvent(QPaintEvent*) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;

 private:
  struct Dot {
    std::size_t level = 0;
    experiment::SeedFigure run;
    friend bool operator==(const Dot& a, const Dot& b) { return a.level == b.level && a.run.seed == b.run.seed; }
  };
  std::optional<Dot> dotAt(QPointF place) const;
  QRectF plot() const;
  double rowHeight() const;
  double xOf(double figure) const;
  std::vector<double> ticks() const;
  void paintLevel(QPainter& painter, std::size_t level) const;

  MetricUnit unit_ = MetricUnit::count;
  std::vector<Level> levels_;
  double low_ = 0, high_ = 1;  // of the axis
  std::optional<Dot> pointed_;
};

}  // namespace orrery::gui
