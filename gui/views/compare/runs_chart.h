// The runs of a batch as dots, a row for each level: how its figures are spread, where their mean lies, and which run
// is far from all others. A click on a dot, or the arrow keys and Return, choose its run.
#pragma once

#include <optional>
#include <vector>

#include <QWidget>

#include "study/experiment/analysis/summary.h"
#include "views/common/text_equivalent.h"

namespace orrery::gui {

class RunsChart final : public QWidget, public TextEquivalent {
  Q_OBJECT
 public:
  explicit RunsChart(QWidget* parent);

  struct Published {
    double figure = 0;  // finite
    QString text;
    bool isMet = true;
  };
  struct Level {
    QString name, text;  // to the left and to the right of the row
    std::vector<experiment::SeedFigure> runs;  // the figure is infinite for "never", and NaN without a value
    std::optional<experiment::LevelFigures> figures;
    std::vector<Published> published = {};
  };
  void show(MetricUnit unit, std::vector<Level> levels);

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
  struct Dot {
    std::size_t level = 0;
    experiment::SeedFigure run;
    friend bool operator==(const Dot& a, const Dot& b) { return a.level == b.level && a.run.seed == b.run.seed; }
  };
  std::optional<Dot> dotAt(QPointF place) const;
  QString dotText(const Dot& dot) const;
  void measureTexts();
  // Of the finite figures.
  QRectF plot() const;
  // Between the plot and the texts: for runs that never got there, and for those without a value.
  double columnsWidth() const;
  double rowHeight() const;
  double xOf(double figure) const;
  std::vector<double> ticks() const;
  void paintPublished(QPainter& painter, const Published& value, QPointF mark, QRectF line) const;
  void paintAxis(QPainter& painter) const;
  void paintLevel(QPainter& painter, std::size_t level) const;

  MetricUnit unit_ = MetricUnit::count;
  std::vector<Level> levels_;
  double low_ = 0, high_ = 1;  // of the axis
  double namesWidth_ = 0, textsWidth_ = 0;
  bool hasNever_ = false, hasMissing_ = false;
  std::optional<Dot> pointed_;
};

}  // namespace orrery::gui
