#include "views/compare/compared_chart.h"

#include <algorithm>

#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>

#include "models/qt_text.h"
#include "run/metrics.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

constexpr std::size_t kPoints = 100;

QColor inkOfSide(std::size_t side) {
  const Look& look = Look::instance();
  return side == 0 ? look.quietInk() : look.of(Tone::serving);
}

}  // namespace

ComparedChart::ComparedChart(Comparison& comparison, std::array<QString, 2> names, QWidget* parent)
    : QWidget(parent), comparison_(comparison), names_(std::move(names)) {
  setAccessibleName(tr("A metric of both runs over time"));
  setMinimumHeight(50);
  for (std::size_t side = 0; side < jobs_.size(); ++side) {
    jobs_[side] = std::make_unique<SeriesJob>(comparison.sides()[side].session->file().path());
    connect(jobs_[side].get(), &SeriesJob::done, this, [this, side](const std::shared_ptr<const SeriesTable>& table) {
      tables_[side] = table;
      update();
    });
    connect(jobs_[side].get(), &SeriesJob::failed, this, [this](const QString& why) {
      failure_ = why;
      update();
    });
  }
  connect(comparison.sides()[0].session.get(), &RunSession::moved, this, qOverload<>(&QWidget::update));
  connect(&Look::instance(), &Look::changed, this, qOverload<>(&QWidget::update));
}

void ComparedChart::start() {
  for (const auto& job : jobs_) job->start(kPoints);
}

void ComparedChart::show(const RunsCompared::Metric& metric) {
  metric_ = metric;
  update();
}

const Series* ComparedChart::seriesOf(std::size_t side) const {
  if (tables_[side] == nullptr) return nullptr;
  for (const Series& series : tables_[side]->series)
    if (series.metric == metric_.metric && series.statistic == metric_.statistic && series.of == metric_.of &&
        !series.isRunningTotal)
      return &series;
  return nullptr;
}

QRectF ComparedChart::plot() const {
  const double line = 20 * Look::instance().scale();
  return QRectF(rect()).adjusted(8, line, -8, -6);
}

TimelineAxis ComparedChart::axis() const {
  Instant end;
  for (const Comparison::Side& side : comparison_.sides()) end = std::max(end, side.session->end());
  return {{Instant::start(), end.since_start()}, plot().width()};
}

void ComparedChart::paintLine(QPainter& painter, std::size_t side, double most) const {
  const Series* series = seriesOf(side);
  if (series == nullptr) return;
  const QRectF area = plot();
  const TimelineAxis along = axis();
  QPainterPath path, alone;
  const auto isThere = [&](std::size_t i) { return i < series->values.size() && series->values[i].has_value(); };
  bool isOpen = false;
  for (std::size_t i = 0; i < series->values.size(); ++i) {
    if (!series->values[i]) {
      isOpen = false;
      continue;
    }
    const Duration half = tables_[side]->bucket() / 2;
    const QPointF at(area.left() + along.xOf(tables_[side]->startOf(i) + half),
                     area.bottom() - *series->values[i] / most * area.height());
    isOpen ? path.lineTo(at) : path.moveTo(at);
    isOpen = true;
    // An election, say, is measured once in a while: no line leads to it.
    const double dot = 3 * Look::instance().scale();
    if (!isThere(i + 1) && (i == 0 || !isThere(i - 1))) alone.addEllipse(at, dot, dot);
  }
  painter.setBrush(Qt::NoBrush);
  // Not by colour alone.
  painter.setPen(QPen(inkOfSide(side), (side == 0 ? 1.6 : 2.4) * Look::instance().scale(),
                      side == 0 ? Qt::DashLine : Qt::SolidLine));
  painter.drawPath(path);
  painter.setPen(QPen(inkOfSide(side), 1.6 * Look::instance().scale()));
  if (side == 1) painter.setBrush(inkOfSide(side));
  painter.drawPath(alone);
}

void ComparedChart::paintEvent(QPaintEvent*) {
  const Look& look = Look::instance();
  const double s = look.scale();
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.fillRect(rect(), look.panel());
  painter.setFont(look.words(12));
  const QRectF area = plot();
  // A run in which nothing of it was measured has no line; the other's is there all the same.
  const Series* any = seriesOf(0) != nullptr ? seriesOf(0) : seriesOf(1);
  if (!isReady() || any == nullptr) {
    painter.setPen(look.quietInk());
    painter.drawText(rect(), Qt::AlignCenter | Qt::TextWordWrap,
                     !failure_.isEmpty() ? failure_
                     : isReady()         ? tr("This metric has no time series")
                                         : tr("Computing the time series of both runs…"));
    return;
  }
  QColor band = look.of(Standing::refusing);
  band.setAlphaF(0.08F);
  const TimelineAxis along = axis();
  for (const FaultSpan& fault : comparison_.sides()[1].marks->faults()) {
    const double from = area.left() + along.xOf(fault.from);
    const double to = area.left() + std::min(along.width(), along.xOf(fault.to.value_or(along.span().to())));
    painter.fillRect(QRectF(from, area.top(), std::max(1.0, to - from), area.height()), band);
  }
  double most = any->unit == MetricUnit::percent ? 1 : 0;
  for (std::size_t side = 0; side < 2; ++side)
    if (const Series* series = seriesOf(side))
      for (const auto& value : series->values) most = std::max(most, value.value_or(0));
  if (most <= 0) most = 1;
  painter.setPen(look.hairline());
  painter.drawLine(area.bottomLeft(), area.bottomRight());
  for (std::size_t side = 0; side < 2; ++side) paintLine(painter, side, most);
  double x = 8;
  const auto say = [&](const QString& text, const QColor& ink) {
    painter.setPen(ink);
    painter.drawText(QPointF(x, 15 * s), text);
    x += painter.fontMetrics().horizontalAdvance(text) + 14 * s;
  };
  say(qt(metric_.name), look.ink());
  const auto nameOf = [&](std::size_t side) {
    return (side == 0 ? QString::fromUtf8("╌ ") : QString::fromUtf8("━ ")) + names_[side] +
           (seriesOf(side) == nullptr ? tr(": none") : QString());
  };
  const auto sayName = [&](std::size_t side, double room) {
    say(painter.fontMetrics().elidedText(nameOf(side), Qt::ElideRight, qRound(room)), inkOfSide(side));
  };
  // A long name leaves half of the line to the other.
  const double gap = 14 * s, line = width() - x - gap;
  sayName(0, line - gap - std::min<double>(painter.fontMetrics().horizontalAdvance(nameOf(1)), line / 2));
  sayName(1, width() - x - gap);
  // Where the scale ends, beside the names: in the plot it would stand on the curves.
  painter.setFont(look.figures(10));
  painter.setPen(look.quietInk());
  const QString scale = tr("up to %1").arg(qt(figure_text(any->unit, most)));
  if (x + painter.fontMetrics().horizontalAdvance(scale) < width())
    painter.drawText(QRectF(0, 0, width() - 8, area.top()), Qt::AlignRight | Qt::AlignVCenter, scale);
  const double now = area.left() + along.xOf(comparison_.sides()[0].session->time());
  painter.fillRect(QRectF(now - s, area.top(), 2 * s, area.height()), look.ink());
}

void ComparedChart::mousePressEvent(QMouseEvent* event) {
  comparison_.playback().pause();
  comparison_.sides()[0].session->seek(axis().timeAt(event->position().x() - plot().left()));
}

QString ComparedChart::textEquivalent() const {
  return isReady() ? tr("%1: %2 and %3").arg(qt(metric_.name), qt(metric_.a), qt(metric_.b)) : failure_;
}

}  // namespace orrery::gui
