#include "views/panels/charts.h"

#include <cmath>

#include <QPainter>
#include <QScrollBar>

#include "models/label_place.h"
#include "models/qt_text.h"
#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "run/metrics.h"
#include "view/cards/phrases.h"
#include "views/common/elided_lines.h"
#include "views/common/look.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {

namespace {

// What a bucket costs grows with the events of the run.
constexpr std::size_t kBuckets = 100, kFewerBuckets = 50;
constexpr std::uint64_t kManyEvents = 500'000;

QString nameOf(const view::Series& series) {
  QString name = QString::fromStdString(series.metric).replace('_', ' ');
  if (!series.statistic.empty()) name = QString::fromStdString(series.statistic) + " " + name;
  if (series.isRunningTotal) name += QObject::tr(", running total");
  return name;
}

QString figureOf(const view::Series& series, std::optional<double> figure) {
  return QString::fromStdString(figure_text(series.unit, figure));
}

// A sign beside the colour.
QString verdictSign(const std::optional<Verdict>& verdict) {
  if (!verdict) return QString::fromUtf8("…");
  return *verdict == Verdict::held     ? QString::fromUtf8("✓")
         : *verdict == Verdict::failed ? QString::fromUtf8("✗")
                                       : QStringLiteral("?");
}

QColor verdictColor(const std::optional<Verdict>& verdict) {
  const Look& look = Look::instance();
  if (!verdict || *verdict == Verdict::undecided) return look.quietInk();
  return textColourOf(*verdict == Verdict::held ? picture::Ink::good : picture::Ink::refusing);
}

std::string fullNameOf(const view::Series& series) {
  return (series.statistic.empty() ? "" : series.statistic + " ") + series.metric +
         (series.of.empty() ? "" : " of " + series.of);
}

// Gives both the same rows in the order of `own`. A row that one run lacks has no values there.
void alignRows(view::SeriesTable& own, view::SeriesTable& other) {
  const auto blank = [](view::Series series) {
    std::ranges::fill(series.values, series.whole = std::nullopt);
    return series;
  };
  const auto key = [](const view::Series& series) { return std::pair(fullNameOf(series), series.isRunningTotal); };
  std::vector<view::Series> rest = std::exchange(other.series, {});
  for (const view::Series& series : own.series) {
    const auto same = std::ranges::find(rest, key(series), key);
    other.series.push_back(same == rest.end() ? blank(series) : *same);
    if (same != rest.end()) rest.erase(same);
  }
  std::ranges::transform(rest, std::back_inserter(own.series), blank);
  std::ranges::move(rest, std::back_inserter(other.series));
}

}  // namespace

ChartsView::ChartsView(RunSession& session, QWidget* parent) : TimeView(session, tr("Charts"), parent) {
  connect(&session, &RunSession::grew, this, &ChartsView::followRun);
  connect(verticalScrollBar(), &QScrollBar::rangeChanged, this, [this] { scrollToFirstOf(wanted_); });
  addCommand(tr("Stop or start computing"), QKeySequence(Qt::Key_C), [this] {
    if (job_.isRunning()) {
      job_.cancel();
      showState(tr("Stopped (press C to compute the charts)"));
    } else {
      compute();
    }
  });
}

void ChartsView::showEvent(QShowEvent* event) {
  TimeView::showEvent(event);
  if (computed_ != session().last() && !job_.isRunning()) compute();
}

// While the run goes on, the charts are made anew whenever it has come a good piece further, and once more at its end.
void ChartsView::followRun() {
  const auto known = static_cast<std::uint64_t>(computed_);
  const auto last = static_cast<std::uint64_t>(session().last());
  const bool isWorthIt = session().isRecording() ? last > known + known / 3 : last != known;
  if (isVisible() && isWorthIt && !job_.isRunning()) compute();
}

void ChartsView::compute() {
  computed_ = session().last();
  if (table_ == nullptr) showState(tr("Computing (press C to stop)"));
  const std::size_t buckets = static_cast<std::uint64_t>(computed_) > kManyEvents ? kFewerBuckets : kBuckets;
  const auto progress = [this, shown = 0](double share) mutable {
    if (const int percent = qRound(share * 100); std::exchange(shown, percent) != percent)
      job_.post([this, percent] {
        if (table_ == nullptr) showState(tr("Computing: %1% (press C to stop)").arg(percent));
      });
    return job_.isWanted();
  };
  job_.start(
      [path = session().file().path(), other = otherPath_, buckets, progress] {
        return std::pair(view::readSeries(path, buckets, progress),
                         other.empty() ? view::SeriesTable() : view::readSeries(other, buckets, progress));
      },
      [this](auto read) {
        auto& [own, other] = read;
        if (!own || !other) return showState(qt((own ? other : own).error()));
        other_ = *std::move(other);
        if (!otherPath_.empty()) alignRows(*own, other_);
        table_ = std::make_shared<const view::SeriesTable>(*std::move(own));
        showState({});
        scrollToFirstOf(wanted_);
        followRun();
      });
}

void ChartsView::scrollToFirstOf(std::vector<std::string> names) {
  wanted_ = std::move(names);
  if (table_ == nullptr) return;
  for (const std::string& name : wanted_) {
    const std::vector<view::Series>& rows = table_->series;
    auto row = std::ranges::find(rows, name, fullNameOf);
    if (const auto bound = std::ranges::find(table_->bounds, name, &view::ExpectedBound::claim);
        bound != table_->bounds.end()) {
      row = rows.begin() + static_cast<std::ptrdiff_t>(bound->series);
      // A run without this expectation has the metric only in its summary, whose rows come first.
      const auto isAlike = [&bounded = *row](const view::Series& one) {
        return one.metric == bounded.metric && one.statistic == bounded.statistic &&
               (bounded.of.empty() || one.of == bounded.of);
      };
      if (!other_.series.empty() && !other_.series[bound->series].whole) row = std::ranges::find_if(rows, isAlike);
    }
    if (row != rows.end())
      return verticalScrollBar()->setValue(static_cast<int>(row - rows.begin()) * qRound(rowHeight()));
  }
}

void ChartsView::showState(const QString& text) {
  state_ = text;
  updateScrollRange();
  invalidate();
}

double ChartsView::rowHeight() const {
  const int room = std::max(1, viewport()->height() - rulerHeight());
  // Whole rows fill the view.
  return otherPath_.empty() ? std::floor(room / std::max(1.0, std::floor(room / (70 * scale())))) : room;
}

int ChartsView::contentHeight() const {
  return table_ == nullptr ? 0 : static_cast<int>(rowHeight() * static_cast<double>(table_->series.size()));
}

ChartsView::Scale ChartsView::scaleOf(std::size_t at, const view::TimelineAxis& axis) const {
  const view::Series& series = table_->series[at];
  double most = 0;
  for (const auto& value : series.values) most = std::max(most, value.value_or(0));
  if (!other_.series.empty()) most = std::max(most, std::ranges::max(other_.series[at].values).value_or(0));
  for (const view::ExpectedBound& bound : table_->bounds)
    if (bound.series == at && bound.bound) most = std::max(most, *bound.bound);
  Scale scale_of;
  scale_of.most = series.unit == MetricUnit::percent ? std::max(1.0, most) : most > 0 ? most : 1;
  const double top = static_cast<double>(at) * rowHeight();
  scale_of.plot = QRectF(0, top + 18 * scale(), axis.width(), rowHeight() - 24 * scale());
  return scale_of;
}

void ChartsView::paintBounds(QPainter& painter, const view::TimelineAxis& axis, std::size_t at, const Scale& scale_of) const {
  const double s = scale();
  for (const view::ExpectedBound& bound : table_->bounds) {
    if (bound.series != at) continue;
    const double from = std::max(0.0, axis.xOf(bound.from));
    const double to = std::min(axis.width(), axis.xOf(bound.to));
    if (to <= 0 || from >= axis.width()) continue;
    // Over the expectation's window; at the top if it has no bound on these values.
    const double y = scale_of.yOf(bound.bound.value_or(scale_of.most));
    painter.setPen(QPen(verdictColor(bound.verdict), s, Qt::DotLine));
    painter.drawLine(QPointF(from, y), QPointF(to, y));
    painter.setPen(QPen(painter.pen().color(), 1.5 * s));
    for (const double x : {from, to}) painter.drawLine(QPointF(x, y - 4 * s), QPointF(x, y + 4 * s));
  }
}

void ChartsView::paintFigures(QPainter& painter, const view::TimelineAxis& axis, std::size_t at,
                              const Scale& scale_of) const {
  const Look& look = Look::instance();
  const double s = scale();
  const double playhead = axis.xOf(session().time());
  std::vector<Stretch> taken{{playhead - 4 * s, playhead + 4 * s}};
  painter.setFont(look.words(11));
  for (const view::ExpectedBound& bound : table_->bounds) {
    if (bound.series != at || session().isCovered()) continue;
    const double from = std::max(0.0, axis.xOf(bound.from));
    if (axis.xOf(bound.to) <= 0 || from >= axis.width()) continue;
    const QString text = verdictSign(bound.verdict) + " " + QString::fromStdString(bound.figure);
    const double wide = painter.fontMetrics().horizontalAdvance(text);
    // Beyond the right end only where there is no other place.
    double left = labelLeft({from + 2 * s, axis.width()}, wide, taken);
    if (!isClear({left, left + wide}, taken)) left = labelLeft({from + 2 * s, 1e9}, wide, taken);
    painter.setPen(verdictColor(bound.verdict));
    painter.drawText(QPointF(left, scale_of.plot.top() - 6 * s), text);
    taken.push_back({left - 14 * s, left + wide + 14 * s});
  }
  // The scale is labelled like the timeline's.
  painter.setPen(look.quietInk());
  for (const double value : {0.0, scale_of.most}) {
    const QString text = qt(short_figure(table_->series[at].unit, value));
    const double wide = painter.fontMetrics().horizontalAdvance(text) + 6 * s;
    const QRectF label(axis.width() - wide, scale_of.yOf(value) - 15 * s, wide, 13 * s);
    if (isClear({label.left(), label.right()}, taken)) painter.drawText(label, Qt::AlignCenter, text);
  }
}

// Buckets without a sample, as when all requests hang, are gaps.
QList<QPolygonF> ChartsView::piecesOf(const view::SeriesTable& table, std::size_t at, const view::TimelineAxis& axis,
                                      const Scale& scale_of) {
  const auto& values = table.series[at].values;
  const auto left = [&](std::size_t i) { return std::clamp(axis.xOf(table.startOf(i)), 0.0, axis.width()); };
  QList<QPolygonF> pieces;
  for (std::size_t i = 0; i < values.size(); ++i) {
    if (!values[i] || left(i) == left(i + 1)) continue;
    const double y = scale_of.yOf(values[i].value_or(0));
    if (pieces.isEmpty() || !values[i - 1]) pieces << QPolygonF{QPointF(left(i), y)};
    pieces.last() << QPointF((left(i) + left(i + 1)) / 2, y);
    if (i + 1 == values.size() || !values[i + 1]) pieces.last() << QPointF(left(i + 1), y);
  }
  return pieces;
}

void ChartsView::paintLine(QPainter& painter, const QList<QPolygonF>& pieces, const Scale& scale_of,
                           bool isOther) const {
  const Look& look = Look::instance();
  painter.setRenderHint(QPainter::Antialiasing);
  for (qsizetype i = 0; i < pieces.size(); ++i) {
    const QPolygonF& piece = pieces[i];
    QPainterPath area;
    area.addPolygon(piece);
    for (const QPointF& end : {piece.last(), piece.first()}) area.lineTo(end.x(), scale_of.plot.bottom());
    if (!isOther) painter.fillPath(area, colourOf({picture::Ink::serving, 0, 0.14}));
    painter.setPen(QPen(look.quietInk(), scale(), Qt::DotLine));
    if (i > 0) painter.drawLine(pieces[i - 1].last(), piece.first());
    painter.setPen(isOther ? QPen(look.ink(), 1.2 * scale(), Qt::DashLine)
                           : QPen(look.of(Standing::serving), 2 * scale()));
    painter.drawPolyline(piece);
  }
}

void ChartsView::paintContent(QPainter& painter, const view::TimelineAxis& axis, const QRect& visible) {
  const Look& look = Look::instance();
  if (!state_.isEmpty()) {
    painter.setFont(look.words(13));
    painter.setPen(look.quietInk());
    painter.drawText(QRectF(visible).adjusted(0, 0, -12, 0), Qt::AlignCenter, state_);
  }
  if (table_ == nullptr) return;
  for (std::size_t i = 0; i < table_->series.size(); ++i) {
    const Scale scale_of = scaleOf(i, axis);
    if (scale_of.plot.bottom() < visible.top() || scale_of.plot.top() - 20 * scale() > visible.bottom()) continue;
    painter.setPen(look.hairline());
    for (const double y : {scale_of.plot.top(), scale_of.plot.bottom()})
      painter.drawLine(QPointF(0, y), QPointF(axis.width(), y));
    paintBounds(painter, axis, i, scale_of);
    paintLine(painter, piecesOf(*table_, i, axis, scale_of), scale_of, false);
    if (!other_.series.empty()) paintLine(painter, piecesOf(other_, i, axis, scale_of), scale_of, true);
  }
}

void ChartsView::paintMoment(QPainter& painter, const view::TimelineAxis& axis, const QRect& visible) {
  if (table_ == nullptr) return;
  const double s = scale();
  for (std::size_t i = 0; i < table_->series.size(); ++i) {
    const Scale scale_of = scaleOf(i, axis);
    if (scale_of.plot.bottom() < visible.top() || scale_of.plot.top() - 20 * s > visible.bottom()) continue;
    paintFigures(painter, axis, i, scale_of);
  }
}

void ChartsView::paintOnTop(QPainter& painter, const view::TimelineAxis& axis, const QRect& visible) {
  if (table_ == nullptr || !otherPath_.empty()) return;
  const Look& look = Look::instance();
  const double s = scale();
  const std::size_t bucket = table_->bucketAt(session().time());
  for (std::size_t i = 0; i < table_->series.size(); ++i) {
    const Scale scale_of = scaleOf(i, axis);
    if (scale_of.plot.bottom() < visible.top() || scale_of.plot.top() > visible.bottom()) continue;
    painter.setFont(look.words(11));
    const view::Series& series = table_->series[i];
    if (!series.values[bucket]) continue;
    const QString text = qt(short_figure(series.unit, series.values[bucket].value_or(0)));
    const double width = painter.fontMetrics().horizontalAdvance(text) + 14 * s;
    const double x = besidePlayhead(axis, width);
    const double y = scale_of.yOf(series.values[bucket].value_or(0));
    const QRectF where(x, y < scale_of.plot.center().y() ? y + 3 * s : y - 19 * s, width, 16 * s);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(look.of(Standing::serving));
    painter.setBrush(look.panel());
    painter.drawRoundedRect(where, 8 * s, 8 * s);
    painter.setPen(look.ink());
    painter.drawText(where, Qt::AlignCenter, text);
  }
}

void ChartsView::paintGutter(QPainter& painter, const QRect& visible) {
  const Look& look = Look::instance();
  painter.fillRect(visible, look.panel());
  if (table_ == nullptr) return;
  const double s = scale();
  for (std::size_t i = 0; i < table_->series.size(); ++i) {
    const view::Series& series = table_->series[i];
    const QRectF where(12 * s, static_cast<double>(i) * rowHeight() + 8 * s, visible.width() - 16 * s,
                       rowHeight() - 8 * s);
    if (!where.intersects(visible)) continue;
    if (i > 0) painter.fillRect(QRectF(0, where.top() - 8 * s, visible.width(), 1), look.hairline());
    painter.setFont(shapeFont(12 * s, true));
    QRectF rest = where, used;
    const auto write = [&](const QString& text, const QColor& ink) {
      painter.setPen(ink);
      painter.drawText(rest, Qt::TextWordWrap, typeset(text), &used);
      rest.setTop(used.bottom() + s);
    };
    write(capitalised(nameOf(series)), look.ink());
    painter.setFont(look.words(11));
    const QString subject = series.of.empty() ? tr("whole system") : qt(series.of);
    const bool isPerBucket = series.statistic.empty() && !series.isRunningTotal &&
                             (series.unit == MetricUnit::count || series.unit == MetricUnit::duration);
    write(isPerBucket ? tr("%1, every %2").arg(subject, qt(scene::phrase::duration(table_->startOf(1).since_start())))
                      : subject,
          look.quietInk());
    if (!other_.series.empty()) {
      const auto wholeOf = [](const view::Series& one) { return one.whole ? figureOf(one, one.whole) : tr("no data"); };
      write("╌╌ " + wholeOf(other_.series[i]), look.quietInk());
      write("━━ " + wholeOf(series), look.of(Tone::serving));
    } else if (!session().isCovered()) {
      write((series.isRunningTotal ? tr("reaches %1") : tr("%1 overall")).arg(figureOf(series, series.whole)),
            look.quietInk());
    }
  }
}

TimeView::Hit ChartsView::hitAt(const QPointF& at) {
  if (table_ == nullptr || at.y() < 0) return {};
  const auto row = static_cast<std::size_t>(at.y() / rowHeight());
  if (row >= table_->series.size()) return {};
  const view::Series& series = table_->series[row];
  if (at.x() < 0) {
    const Metric* metric = find_metric(series.metric);
    return {{}, {}, nameOf(series) + ":\n" + (metric == nullptr ? QString() : qt(metric->help))};
  }
  const std::size_t bucket = table_->bucketAt(axis().timeAt(at.x()));
  const QString figure = figureOf(series, series.values[bucket]), until = timeText(table_->startOf(bucket + 1));
  QString text = series.isRunningTotal ? tr("by %1: %2").arg(until, figure)
                                       : tr("%1 to %2: %3").arg(timeText(table_->startOf(bucket)), until, figure);
  for (const view::ExpectedBound& bound : table_->bounds)
    if (bound.series == row)
      text += "\n" + verdictSign(bound.verdict) + " " + QString::fromStdString(bound.claim + ": " + bound.figure);
  return {{}, {}, text};
}

QString ChartsView::textEquivalent() const {
  if (table_ == nullptr) return state_;
  const std::size_t bucket = table_->bucketAt(session().time());
  QString said;
  for (const view::Series& series : table_->series)
    said += nameOf(series) +
            (series.of.empty() ? QString() : " " + tr("of %1").arg(QString::fromStdString(series.of))) +
            (series.isRunningTotal ? tr(": now %1, total %2") : tr(": now %1, overall %2"))
                .arg(figureOf(series, series.values[bucket]), figureOf(series, series.whole)) +
            "\n";
  for (const view::ExpectedBound& bound : table_->bounds)
    said += QString::fromStdString(bound.claim + ": " +
                                   std::string(bound.verdict ? verdict_text(*bound.verdict) : "not yet decided") +
                                   ", " + bound.figure) +
            "\n";
  return said;
}

}  // namespace orrery::gui
