#include "views/compare/runs_chart.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include <QHelpEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

#include "models/qt_text.h"
#include "run/metrics.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

constexpr double kDot = 3.2, kClickReach = 9;  // a dot's radius, and how far beside it a click counts

QString meanText(MetricUnit unit, const experiment::LevelFigures& figures) {
  return qt(experiment::mean_text(unit, figures.mean.value));
}

// Runs of one figure lie above one another: each seed has a height of its own, by the golden section.
double heightOf(std::uint64_t seed) {
  const double turns = static_cast<double>(seed % 1'000'000) * 0.6180339887498949;
  return turns - std::floor(turns);
}

}  // namespace

RunsChart::RunsChart(QWidget* parent) : QWidget(parent) {
  setAccessibleName(tr("Results of all runs"));
  setMinimumSize(420, 160);
  setMouseTracking(true);
  connect(&Look::instance(), &Look::changed, this, qOverload<>(&QWidget::update));
}

void RunsChart::show(MetricUnit unit, std::vector<Level> levels) {
  unit_ = unit;
  levels_ = std::move(levels);
  low_ = std::numeric_limits<double>::infinity();
  high_ = -low_;
  for (const Level& level : levels_)
    for (const experiment::SeedFigure& run : level.runs)
      if (std::isfinite(run.figure)) low_ = std::min(low_, run.figure), high_ = std::max(high_, run.figure);
  if (!(low_ <= high_)) low_ = 0, high_ = 1;
  if (low_ > 0 && low_ < 0.4 * high_) low_ = 0;
  if (low_ == high_) high_ += std::max(std::fabs(high_) * 0.1, 1e-9);
  update();
}

QRectF RunsChart::plot() const {
  const double s = Look::instance().scale();
  const QFontMetricsF words(Look::instance().words(12));
  double names = 60 * s, means = 70 * s;
  for (const Level& level : levels_) {
    names = std::max(names, words.horizontalAdvance(level.name));
    means = std::max(means, words.horizontalAdvance(meanText(unit_, level.figures)));
  }
  return QRectF(rect()).adjusted(std::min(names, 0.3 * width()) + 24 * s, 8 * s, -means - 28 * s, -26 * s);
}

double RunsChart::rowHeight() const {
  return plot().height() / static_cast<double>(std::max<std::size_t>(1, levels_.size()));
}

// What never came lies at the right edge, behind all figures.
double RunsChart::xOf(double figure) const {
  const QRectF area = plot();
  const double share = std::isfinite(figure) ? (figure - low_) / (high_ - low_) : 1.03;
  return area.left() + share * area.width();
}

QPointF RunsChart::placeOf(std::size_t level, const experiment::SeedFigure& run) const {
  const double row = rowHeight();
  return {xOf(run.figure), plot().top() + row * (static_cast<double>(level) + 0.14 + 0.5 * heightOf(run.seed))};
}

std::vector<double> RunsChart::ticks() const {
  const double rough = (high_ - low_) / 5, power = std::pow(10, std::floor(std::log10(rough))), share = rough / power;
  const double step = power * (share < 1.5 ? 1 : share < 3.5 ? 2 : share < 7.5 ? 5 : 10);
  std::vector<double> ticks;
  for (double tick = std::ceil(low_ / step) * step; tick <= high_ + step * 1e-9; tick += step) ticks.push_back(tick);
  return ticks;
}

void RunsChart::paintLevel(QPainter& painter, std::size_t number) const {
  const Look& look = Look::instance();
  const double s = look.scale(), row = rowHeight();
  const Level& level = levels_[number];
  const QRectF area = plot();
  const double top = area.top() + row * static_cast<double>(number);
  painter.setPen(look.hairline());
  if (number > 0) painter.drawLine(QPointF(area.left(), top), QPointF(area.right(), top));
  painter.setPen(look.ink());
  const double margin = 8 * s;
  painter.drawText(QRectF(margin, top, area.left() - 2 * margin, row), Qt::AlignVCenter | Qt::AlignRight,
                   painter.fontMetrics().elidedText(level.name, Qt::ElideMiddle, int(area.left() - 2 * margin)));
  if (level.runs.empty()) return;
  painter.drawText(QRectF(area.right() + 20 * s, top, width() - area.right(), row), Qt::AlignVCenter | Qt::AlignLeft,
                   meanText(unit_, level.figures));

  const QColor colour = look.ofOwner(static_cast<std::int64_t>(number));
  QColor pale = colour;
  pale.setAlphaF(level.runs.size() > 200 ? 0.35F : 0.6F);
  painter.setPen(Qt::NoPen);
  painter.setBrush(pale);
  for (const experiment::SeedFigure& run : level.runs) painter.drawEllipse(placeOf(number, run), kDot * s, kDot * s);
  // Not by colour alone: what is far from all others has a ring.
  painter.setBrush(Qt::NoBrush);
  painter.setPen(QPen(look.ink(), 1.4 * s));
  for (const experiment::Outlier& far : level.figures.outliers)
    painter.drawEllipse(placeOf(number, {far.seed, far.figure}), 2 * kDot * s, 2 * kDot * s);
  if (!std::isfinite(level.figures.mean.value)) return;
  const double y = top + 0.82 * row, x = xOf(level.figures.mean.value);
  if (const auto& interval = level.figures.mean.interval) {
    painter.setPen(QPen(colour, 4 * s, Qt::SolidLine, Qt::FlatCap));
    painter.drawLine(QPointF(std::max(xOf(interval->low), area.left()), y),
                     QPointF(std::min(xOf(interval->high), area.right()), y));
  }
  painter.setPen(QPen(look.ink(), 2 * s));
  painter.drawLine(QPointF(x, y - 6 * s), QPointF(x, y + 6 * s));
}

void RunsChart::paintEvent(QPaintEvent*) {
  const Look& look = Look::instance();
  const double s = look.scale();
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.fillRect(rect(), look.panel());
  painter.setFont(look.words(12));
  if (levels_.empty()) return;
  const QRectF area = plot();
  for (const double tick : ticks()) {
    const double x = xOf(tick);
    painter.setPen(look.hairline());
    painter.drawLine(QPointF(x, area.top()), QPointF(x, area.bottom()));
    painter.setPen(look.quietInk());
    painter.drawText(QRectF(x - 50 * s, area.bottom() + 4 * s, 100 * s, 20 * s), Qt::AlignHCenter | Qt::AlignTop,
                     qt(experiment::mean_text(unit_, tick)));
  }
  for (std::size_t level = 0; level < levels_.size(); ++level) paintLevel(painter, level);
  if (!pointed_) return;
  painter.setPen(QPen(look.ink(), 2 * s));
  painter.setBrush(look.ofOwner(static_cast<std::int64_t>(pointed_->level)));
  painter.drawEllipse(placeOf(pointed_->level, pointed_->run), 1.6 * kDot * s, 1.6 * kDot * s);
}

std::optional<RunsChart::Dot> RunsChart::dotAt(QPointF place) const {
  std::optional<Dot> nearest;
  double least = kClickReach * Look::instance().scale();
  for (std::size_t level = 0; level < levels_.size(); ++level)
    for (const experiment::SeedFigure& run : levels_[level].runs) {
      const QPointF way = placeOf(level, run) - place;
      const double distance = std::hypot(way.x(), way.y());
      if (distance >= least) continue;
      least = distance;
      nearest = Dot{level, run};
    }
  return nearest;
}

bool RunsChart::event(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QWidget::event(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  if (const auto dot = dotAt(help->pos()))
    QToolTip::showText(help->globalPos(),
                       tr("Seed %1: %2\nClick to compare with the median run")
                           .arg(dot->run.seed)
                           .arg(std::isfinite(dot->run.figure) ? qt(figure_text(unit_, dot->run.figure)) : qt(kNever)));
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
  if (const auto dot = dotAt(event->position())) emit chosen(dot->level, dot->run.seed);
}

QString RunsChart::textEquivalent() const {
  QStringList rows;
  for (const Level& level : levels_)
    rows << (level.runs.empty() ? tr("%1: no results yet").arg(level.name)
                                : tr("%1: mean %2 over %3 runs")
                                      .arg(level.name, meanText(unit_, level.figures))
                                      .arg(level.runs.size()));
  return rows.join(QStringLiteral("; "));
}

}  // namespace orrery::gui
