// One metric of two runs in one chart: the first in grey, the second in blue, with the faults of the second behind
// both.
#pragma once

#include <array>
#include <memory>

#include <QWidget>

#include "models/runs_compared.h"
#include "presenters/comparison.h"
#include "presenters/series_job.h"
#include "views/common/text_equivalent.h"

namespace orrery::gui {

class ComparedChart final : public QWidget, public TextEquivalent {
  Q_OBJECT
 public:
  // The comparison must outlive this; the names are those of its runs.
  ComparedChart(Comparison& comparison, std::array<QString, 2> names, QWidget* parent);

  // Both runs are over: their metrics are computed over time.
  void start();
  void show(const RunsCompared::Metric& metric);
  bool isReady() const { return tables_[0] != nullptr && tables_[1] != nullptr; }
  bool isComputing() const { return !isReady() && failure_.isEmpty(); }

  QString textEquivalent() const override;
  QSize sizeHint() const override { return {420, 150}; }

 protected:
  void paintEvent(QPaintEvent*) override;
  void mousePressEvent(QMouseEvent* event) override;

 private:
  const Series* seriesOf(std::size_t side) const;
  QRectF plot() const;
  TimelineAxis axis() const;
  void paintLine(QPainter& painter, std::size_t side, double most) const;

  Comparison& comparison_;
  std::array<QString, 2> names_;
  std::array<std::unique_ptr<SeriesJob>, 2> jobs_;
  std::array<std::shared_ptr<const SeriesTable>, 2> tables_;
  RunsCompared::Metric metric_;
  QString failure_;
};

}  // namespace orrery::gui
