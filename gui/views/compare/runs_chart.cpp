#include "views/compare/runs_chart.h"

#include <QHelpEvent>
#include <QMouseEvent>
#include <QToolTip>

#include "models/qt_text.h"
#include "views/common/empty_state.h"
#include "views/common/look.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {

RunsChart::RunsChart(QWidget* parent) : QWidget(parent) {
  setAccessibleName(tr("Results of all runs"));
  setMinimumSize(420, 160);
  setMouseTracking(true);
  setFocusPolicy(Qt::StrongFocus);
  connect(&Look::instance(), &Look::changed, this, &RunsChart::fitHeight);
}

void RunsChart::show(experiment::RunsChart chart) {
  chart_ = std::move(chart);
  pointed_.reset();
  fitHeight();
}

void RunsChart::fitHeight() {
  setMinimumHeight(qRound(chart_.height_min() * Look::instance().scale()));
  update();
}

const experiment::RunsChart& RunsChart::chart() const {
  chart_.resize(width() / Look::instance().scale(), height() / Look::instance().scale());
  return chart_;
}

QPointF RunsChart::placeOf(std::size_t level, const experiment::SeedFigure& run) const {
  return uniformMapping({}, Look::instance().scale()).toPixels(chart().place_of({level, run}));
}

std::optional<experiment::RunDot> RunsChart::dotAt(QPointF place) const {
  place /= Look::instance().scale();
  return chart().dot_at({place.x(), place.y()});
}

void RunsChart::paintEvent(QPaintEvent* event) {
  const double s = Look::instance().scale();
  const QRectF visible = visibleRegion().isEmpty() ? rect() : visibleRegion().boundingRect();
  QPainter painter(this);
  painter.fillRect(event->rect(), Look::instance().panel());
  const double top = std::min<double>(visible.top(), event->rect().top());
  paintShapes(painter, chart().draw(top / s, visible.bottom() / s, pointed_), uniformMapping({}, s));
  if (chart_.is_empty())
    paintEmptyState(painter, rect().translated(0, 40), tr("No runs yet"),
                    tr("Each value gets a row, and each of its runs a point that you can click to watch."));
}

void RunsChart::keyPressEvent(QKeyEvent* event) {
  const int key = event->key();
  if (pointed_ && (key == Qt::Key_Return || key == Qt::Key_Enter))
    return emit chosen(pointed_->level, pointed_->run.seed, event->modifiers().testFlag(Qt::ShiftModifier));
  const int down = (key == Qt::Key_Down) - (key == Qt::Key_Up), right = (key == Qt::Key_Right) - (key == Qt::Key_Left);
  if (down == 0 && right == 0) return QWidget::keyPressEvent(event);
  const auto dot = chart().neighbour(pointed_, down, right);
  if (!dot) return;
  pointed_ = dot;
  const QPoint at = placeOf(dot->level, dot->run).toPoint();
  emit reached(at);
  QToolTip::showText(mapToGlobal(at), qt(chart_.tip_of(*dot)), this);
  update();
}

bool RunsChart::event(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QWidget::event(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  if (const auto dot = dotAt(help->pos()))
    QToolTip::showText(help->globalPos(), qt(chart_.tip_of(*dot)), this);
  else
    QToolTip::hideText();
  return true;
}

void RunsChart::mouseMoveEvent(QMouseEvent* event) {
  const auto dot = dotAt(event->position());
  if (dot == pointed_) return;
  pointed_ = dot;
  setCursor(dot ? Qt::PointingHandCursor : Qt::ArrowCursor);
  update();
}

void RunsChart::mousePressEvent(QMouseEvent* event) {
  if (event->button() != Qt::LeftButton) return;
  if (const auto dot = dotAt(event->position())) emit chosen(dot->level, dot->run.seed, event->modifiers().testFlag(Qt::ShiftModifier));
}

QString RunsChart::textEquivalent() const { return qt(chart_.summary()); }

}  // namespace orrery::gui
