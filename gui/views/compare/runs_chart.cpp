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
#include "views/common/empty_state.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

constexpr double kDot = 3.2, kClickReach = 9;  // a dot's radius, and how far beside it a click counts
constexpr double kLeastRow = 30, kColumn = 70, kRowLine = 16;

// Runs of one figure lie above one another: each seed has a height of its own, by the golden section.
double heightOf(std::uint64_t seed) {
  const double turns = static_cast<double>(seed % 1'000'000) * 0.6180339887498949;
  return turns - std::floor(turns);
}

void paintNoRuns(QPainter& painter, const QRect& area) {
  paintEmptyState(painter, area.translated(0, 40), RunsChart::tr("No runs yet"),
                  RunsChart::tr("Each value gets a row, and each of its runs a point that you can click to watch."));
  painter.setPen(Qt::NoPen);
  for (unsigned dot = 0; dot < 24; ++dot) {
    const unsigned row = dot / 8;
    painter.setBrush(Look::instance().ofOwner(row));
    painter.drawEllipse(area.center() + QPointF(130 * heightOf(dot) + 40 * row - 105, 26.0 * row - 70), 5, 5);
  }
}

}  // namespace

RunsChart::RunsChart(QWidget* parent) : QWidget(parent) {
  setAccessibleName(tr("Results of all runs"));
  setMinimumSize(420, 160);
  setMouseTracking(true);
  setFocusPolicy(Qt::StrongFocus);
  connect(&Look::instance(), &Look::changed, this, &RunsChart::measureTexts);
}

void RunsChart::show(MetricUnit unit, std::vector<Level> levels) {
  unit_ = unit;
  levels_ = std::move(levels);
  low_ = std::numeric_limits<double>::infinity();
  high_ = -low_;
  hasNever_ = hasMissing_ = false;
  pointed_.reset();
  for (const Level& level : levels_)
    for (const experiment::SeedFigure& run : level.runs) {
      if (std::isfinite(run.figure)) low_ = std::min(low_, run.figure), high_ = std::max(high_, run.figure);
      hasNever_ |= std::isinf(run.figure);
      hasMissing_ |= std::isnan(run.figure);
    }
  for (const Level& level : levels_)
    for (const Published& value : level.published)
      low_ = std::min(low_, value.figure), high_ = std::max(high_, value.figure);
  if (!(low_ <= high_)) low_ = 0, high_ = 1;
  if (low_ > 0 && low_ < 0.4 * high_) low_ = 0;
  if (high_ - low_ <= 1e-9 * std::fabs(high_)) low_ = std::min(low_, 0.0), high_ = high_ > 0 ? high_ : 1;
  // No point touches a level's name.
  if (low_ != 0) low_ -= 0.04 * (high_ - low_);
  measureTexts();
}

void RunsChart::measureTexts() {
  const double s = Look::instance().scale();
  const QFontMetricsF words(Look::instance().words(12));
  namesWidth_ = 60 * s, textsWidth_ = 90 * s;
  double row = kLeastRow;
  for (const Level& level : levels_) {
    namesWidth_ = std::max(namesWidth_, words.horizontalAdvance(level.name));
    textsWidth_ = std::max(textsWidth_, words.horizontalAdvance(level.text));
    for (const Published& value : level.published)
      textsWidth_ = std::max(textsWidth_, words.horizontalAdvance(value.text));
    row = std::max(row, kRowLine * static_cast<double>(level.published.size() + 1));
  }
  setMinimumHeight(qRound(std::max(160.0, 34 + row * static_cast<double>(levels_.size())) * s));
  update();
}

double RunsChart::columnsWidth() const { return (int{hasNever_} + int{hasMissing_}) * kColumn * Look::instance().scale(); }

QRectF RunsChart::plot() const {
  const double s = Look::instance().scale();
  return QRectF(rect()).adjusted(std::min(namesWidth_, 0.3 * width()) + 24 * s, 8 * s,
                                 -textsWidth_ - columnsWidth() - 44 * s, -26 * s);
}

double RunsChart::rowHeight() const {
  return plot().height() / static_cast<double>(std::max<std::size_t>(1, levels_.size()));
}

double RunsChart::xOf(double figure) const {
  const QRectF area = plot();
  if (std::isfinite(figure)) return area.left() + (figure - low_) / (high_ - low_) * area.width();
  const double column = kColumn * Look::instance().scale();
  return area.right() + (std::isinf(figure) ? column : columnsWidth()) - 0.1 * column;
}

QPointF RunsChart::placeOf(std::size_t level, const experiment::SeedFigure& run) const {
  const double row = rowHeight();
  return {xOf(run.figure), plot().top() + row * (static_cast<double>(level) + 0.14 + 0.5 * heightOf(run.seed))};
}

std::vector<double> RunsChart::ticks() const {
  const double rough = (high_ - low_) / 5, power = std::pow(10, std::floor(std::log10(rough))), share = rough / power;
  const double step = power * (share < 1.5 ? 1 : share < 3.5 ? 2 : share < 7.5 ? 5 : 10);
  std::vector<double> ticks;
  for (double tick = std::ceil(low_ / step); tick * step <= high_ + step * 1e-9; ++tick) ticks.push_back(tick * step);
  return ticks;
}

// The diamond is hollow, so that the mark of an equal mean stays visible inside it.
void RunsChart::paintPublished(QPainter& painter, const Published& value, QPointF mark, QRectF line) const {
  const Look& look = Look::instance();
  const double radius = 8 * look.scale();
  painter.setPen(QPen(value.isMet ? look.ink() : look.of(Tone::failing), 1.5 * look.scale()));
  painter.setBrush(Qt::NoBrush);
  painter.drawPolygon(QPolygonF(QList<QPointF>{{-radius, 0}, {0, -radius}, {radius, 0}, {0, radius}}).translated(mark));
  painter.drawText(line, Qt::AlignVCenter | Qt::TextDontClip, value.text);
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
  const double texts = kRowLine * s * static_cast<double>(level.published.size() + 1);
  QRectF line(area.right() + columnsWidth() + 32 * s, top + (row - texts) / 2, textsWidth_ + margin, kRowLine * s);
  painter.drawText(line, Qt::AlignVCenter | Qt::TextDontClip, level.text);
  for (const Published& value : level.published) {
    line.translate(0, line.height());
    paintPublished(painter, value, {xOf(value.figure), top + 0.82 * row}, line);
  }

  const QColor colour = look.ofOwner(static_cast<std::int64_t>(number));
  QColor pale = colour;
  pale.setAlphaF(level.runs.size() > 200 ? 0.35F : 0.85F);
  painter.setPen(Qt::NoPen);
  painter.setBrush(pale);
  for (const experiment::SeedFigure& run : level.runs) painter.drawEllipse(placeOf(number, run), kDot * s, kDot * s);
  if (!level.figures || level.figures->runs == 0) return;
  const experiment::LevelFigures& figures = *level.figures;
  // Not by colour alone: what is far from all others has a ring.
  painter.setBrush(Qt::NoBrush);
  painter.setPen(QPen(look.ink(), 1.4 * s));
  for (const experiment::Outlier& far : figures.outliers)
    painter.drawEllipse(placeOf(number, {far.seed, far.figure}), 2 * kDot * s, 2 * kDot * s);
  if (figures.finite == 0) return;
  const double y = top + 0.82 * row, x = xOf(figures.finite_mean.value);
  if (const auto& interval = figures.finite_mean.interval) {
    painter.setPen(QPen(colour, 4 * s, Qt::SolidLine, Qt::FlatCap));
    painter.drawLine(QPointF(std::max(xOf(interval->low), area.left()), y),
                     QPointF(std::min(xOf(interval->high), area.right()), y));
  }
  painter.setPen(QPen(look.ink(), 2 * s));
  painter.drawLine(QPointF(x, y - 6 * s), QPointF(x, y + 6 * s));
}

// At the bottom of what is visible, so that it stays while many levels scroll.
void RunsChart::paintAxis(QPainter& painter) const {
  const Look& look = Look::instance();
  const double s = look.scale();
  const QRect visible = visibleRegion().boundingRect();
  const double top = (visible.isEmpty() ? height() : visible.bottom() + 1) - 24 * s;
  painter.fillRect(QRectF(0, top, width(), 24 * s), look.panel());
  painter.setPen(look.quietInk());
  const auto label = [&](double figure, const QString& text) {
    painter.drawText(QRectF(xOf(figure) - 70 * s, top + 2 * s, 140 * s, 20 * s), Qt::AlignHCenter | Qt::AlignTop, text);
  };
  // With the digits that tell neighbouring ticks apart.
  const experiment::NumberFormat format(unit_, {high_, experiment::Interval{low_, high_ + (high_ - low_)}});
  for (const double tick : ticks()) label(tick, qt(format.value(tick)));
  if (hasNever_) label(std::numeric_limits<double>::infinity(), qt(kNever));
  if (hasMissing_) label(std::numeric_limits<double>::quiet_NaN(), tr("no value"));
}

void RunsChart::paintEvent(QPaintEvent* event) {
  const Look& look = Look::instance();
  const double s = look.scale();
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.fillRect(event->rect(), look.panel());
  painter.setFont(look.words(12));
  if (levels_.empty()) return paintNoRuns(painter, rect());
  const QRectF area = plot();
  painter.setPen(look.hairline());
  for (const double tick : ticks())
    painter.drawLine(QPointF(xOf(tick), event->rect().top()), QPointF(xOf(tick), event->rect().bottom()));
  for (std::size_t level = 0; level < levels_.size(); ++level)
    if (const double top = area.top() + rowHeight() * static_cast<double>(level);
        top <= event->rect().bottom() && top + rowHeight() >= event->rect().top())
      paintLevel(painter, level);
  if (pointed_) {
    painter.setPen(QPen(look.ink(), 2 * s));
    painter.setBrush(look.ofOwner(static_cast<std::int64_t>(pointed_->level)));
    painter.drawEllipse(placeOf(pointed_->level, pointed_->run), 1.6 * kDot * s, 1.6 * kDot * s);
  }
  paintAxis(painter);
}

std::optional<RunsChart::Dot> RunsChart::dotAt(QPointF place) const {
  const double row = std::floor((place.y() - plot().top()) / rowHeight());
  if (row < 0 || row >= static_cast<double>(levels_.size())) return std::nullopt;
  const auto level = static_cast<std::size_t>(row);
  std::optional<Dot> nearest;
  double least = kClickReach * Look::instance().scale();
  for (const experiment::SeedFigure& run : levels_[level].runs) {
    const QPointF way = placeOf(level, run) - place;
    const double distance = std::hypot(way.x(), way.y());
    if (distance >= least) continue;
    least = distance;
    nearest = Dot{level, run};
  }
  return nearest;
}

QString RunsChart::dotText(const Dot& dot) const {
  const double figure = dot.run.figure;
  return tr("%1, seed %2: %3")
      .arg(levels_[dot.level].name, QString::number(dot.run.seed),
           std::isnan(figure) ? tr("no value") : std::isinf(figure) ? qt(kNever) : qt(figure_text(unit_, figure)));
}

// Up and Down change the level; Left and Right go through its runs in the order of their figures.
void RunsChart::keyPressEvent(QKeyEvent* event) {
  const int key = event->key();
  if (pointed_ && (key == Qt::Key_Return || key == Qt::Key_Enter))
    return emit chosen(pointed_->level, pointed_->run.seed, event->modifiers().testFlag(Qt::ShiftModifier));
  const int down = (key == Qt::Key_Down) - (key == Qt::Key_Up), right = (key == Qt::Key_Right) - (key == Qt::Key_Left);
  if (down == 0 && right == 0) return QWidget::keyPressEvent(event);
  std::size_t level = pointed_ ? pointed_->level + static_cast<std::size_t>(down) : 0;
  while (level < levels_.size() && levels_[level].runs.empty()) level += static_cast<std::size_t>(down < 0 ? -1 : 1);
  if (level >= levels_.size()) return;
  std::vector<experiment::SeedFigure> runs = levels_[level].runs;
  std::stable_sort(runs.begin(), runs.end(), [this](const auto& a, const auto& b) { return xOf(a.figure) < xOf(b.figure); });
  const auto same = std::find_if(runs.begin(), runs.end(), [&](const auto& run) { return pointed_ && run.seed == pointed_->run.seed; });
  const std::ptrdiff_t place = same == runs.end() ? 0 : same - runs.begin() + right;
  const Dot dot{level, runs[static_cast<std::size_t>(std::clamp<std::ptrdiff_t>(place, 0, std::ssize(runs) - 1))]};
  pointed_ = dot;
  const QPoint at = placeOf(level, dot.run).toPoint();
  emit reached(at);
  QToolTip::showText(mapToGlobal(at), dotText(dot), this);
  update();
}

bool RunsChart::event(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QWidget::event(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  if (const auto dot = dotAt(help->pos()))
    QToolTip::showText(help->globalPos(), dotText(*dot), this);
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

QString RunsChart::textEquivalent() const {
  QStringList rows;
  for (const Level& level : levels_) {
    rows << tr("%1: %2 runs, %3").arg(level.name, QString::number(level.runs.size()), level.text);
    for (const Published& value : level.published) rows << value.text;
  }
  return rows.join(QStringLiteral("; "));
}

}  // namespace orrery::gui
