#include "patterns/strangler_panel.h"

#include <algorithm>

#include <QPainter>

#include "models/qt_text.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

using strangler::Stage;

// A row from its top down, in pixels at scale 1: the band, and below it what has drifted.
constexpr double kRowGap = 2, kDriftHeight = 4;
constexpr double kLeastRow = 19, kMostRow = 110;
constexpr double kKeyHeight = 18;

QString wordOf(const strangler::Step& step) {
  switch (step.stage) {
    case Stage::legacy: return StranglerPanel::tr("legacy");
    case Stage::shadow: return StranglerPanel::tr("shadow");
    case Stage::canary: return qt(to_text(step));
    case Stage::primary: return StranglerPanel::tr("new, legacy on standby");
    case Stage::retired: return StranglerPanel::tr("new");
  }
  return {};
}

double rate(std::uint32_t part, std::uint32_t whole) { return whole == 0 ? 0 : static_cast<double>(part) / whole; }

QString percent(double share) {
  const double all = 100 * share;
  return QString::number(all, 'f', all > 0 && all < 10 ? 1 : 0) + "%";
}

QBrush ofData() { return {Look::instance().of(Standing::serving), Qt::Dense5Pattern}; }

}  // namespace

bool StranglerPanel::isOffered(const RunSession& session) {
  const auto& nodes = session.file().info().nodes;
  return std::any_of(nodes.begin(), nodes.end(), [](const auto& node) { return node.kind == "facade"; });
}

StranglerPanel::StranglerPanel(RunSession& session, QWidget* parent)
    : TimeView(session, tr("Migration"), parent), history_(session.file()) {
  readInPieces([this](std::size_t events) { return history_.readOn(events); });
}

double StranglerPanel::rowHeight() const {
  const double room = viewport()->height() - rulerHeight() - kKeyHeight * scale();
  const auto rows = static_cast<double>(std::max<std::size_t>(1, history_.lanes().size()));
  return std::clamp(room / rows, kLeastRow * scale(), kMostRow * scale());
}

double StranglerPanel::axisBottom() const { return rowHeight() * static_cast<double>(history_.lanes().size()); }

int StranglerPanel::contentHeight() const { return static_cast<int>(axisBottom() + kKeyHeight * scale()); }

double StranglerPanel::driftTop(std::size_t route) const {
  return rowHeight() * static_cast<double>(route + 1) - (kDriftHeight + kRowGap) * scale();
}

QRectF StranglerPanel::bandOf(std::size_t route, const TimelineAxis& axis) const {
  const double top = rowHeight() * static_cast<double>(route) + kRowGap * scale();
  const double left = std::max(0.0, axis.xOf(Instant::start()));
  const double right = std::min(axis.width(), axis.xOf(session().reached()));
  return {left, top, std::max(0.0, right - left), driftTop(route) - 1 - top};
}

double StranglerPanel::xOfBucket(std::size_t bucket, const TimelineAxis& axis) const {
  return axis.xOf(Instant::at(history_.bucket() * static_cast<std::int64_t>(bucket)));
}

std::size_t StranglerPanel::reached() const { return history_.bucketOf(session().file().reached()); }

// Where one state ends and the next begins, with its word.
void StranglerPanel::paintStates(QPainter& painter, const TimelineAxis& axis, const RouteLane& lane,
                                 const QRectF& band) const {
  const Look& look = Look::instance();
  const double s = scale();
  painter.setFont(look.words(11));
  for (const RoutePiece& piece : lane.pieces) {
    const double from = std::max(band.left(), axis.xOf(piece.from)), to = std::min(band.right(), axis.xOf(piece.to));
    if (to < from) continue;
    if (piece.from > Instant::start())
      painter.fillRect(QRectF(from - s / 2, band.top(), 1.5 * s, band.height()), look.ink());
    const QString word = wordOf(piece.step);
    const double wide = painter.fontMetrics().horizontalAdvance(word);
    if (from + wide + 8 * s > to) continue;
    // The line of the noise would strike the word out.
    if (piece.step.stage == Stage::shadow)
      painter.fillRect(QRectF(from + 3 * s, band.top(), wide + 4 * s, 12 * s), look.hairline());
    painter.setPen(look.ink());
    painter.drawText(QRectF(from + 5 * s, band.top(), wide + 2, 13 * s), Qt::AlignVCenter | Qt::AlignLeft, word);
  }
}

// Until nothing of the route is with the old system alone.
void StranglerPanel::paintCopied(QPainter& painter, const TimelineAxis& axis, const RouteLane& lane,
                                 const QRectF& band) const {
  const Instant end = lane.pieces.size() > 1 ? lane.pieces[1].from : Instant::max();
  for (std::size_t i = 0; i <= reached() && !lane.data.empty(); ++i) {
    const double from = xOfBucket(i, axis), to = std::min({xOfBucket(i + 1, axis), axis.xOf(end), band.right()});
    if (to <= from) break;
    const double high = band.height() * lane.data[i].copied;
    painter.fillRect(QRectF(from, band.bottom() - high, to - from + 0.5, high), ofData());
  }
}

// The fig: what the new system answers grows over what the old one does. A column has enough requests to tell a share.
void StranglerPanel::paintShare(QPainter& painter, const TimelineAxis& axis, const RouteLane& lane,
                                const QRectF& band) const {
  constexpr std::uint32_t kEnough = 20;
  const Look& look = Look::instance();
  RouteCounts counts;
  std::size_t first = 0;
  for (std::size_t i = 0; i <= reached(); ++i) {
    counts += lane.counts[i];
    const double x = xOfBucket(first, axis), width = xOfBucket(i + 1, axis) - x;
    const std::uint32_t all = counts.toOld + counts.toNew;
    if ((all < kEnough || width < 2 * scale()) && i < reached()) continue;
    const auto fill = [&](double share, double least, const QColor& colour) {
      const double high = std::max(band.height() * std::min(1.0, share), least);
      painter.fillRect(QRectF(x, band.bottom() - high, std::min(width + 0.5, band.right() - x), high), colour);
    };
    if (counts.toNew > 0) fill(rate(counts.toNew, all), 0, look.of(Standing::serving));
    const std::uint32_t hurt = counts.wrong + counts.failed;
    if (hurt > 0) fill(rate(hurt, all), 2 * scale(), look.of(Standing::refusing));
    counts = {};
    first = i + 1;
  }
}

StranglerPanel::Rates StranglerPanel::ratesAt(const RouteLane& lane, Instant time) const {
  RouteCounts seen;
  for (std::size_t i = history_.bucketOf(lane.pieceAt(time).from); i <= history_.bucketOf(time); ++i)
    seen += lane.counts[i];
  return {rate(seen.differed, seen.compared), rate(seen.noisy, seen.controls)};
}

double StranglerPanel::mostDifferences() const {
  constexpr double kLeast = 0.01, kAir = 1.5;
  double most = kLeast;
  for (const RouteLane& lane : history_.lanes())
    for (const RoutePiece& piece : lane.pieces) {
      if (piece.step.stage != Stage::shadow) continue;
      const Rates rates = ratesAt(lane, std::min(piece.to - Duration::nanoseconds(1), session().file().reached()));
      most = std::max(most, kAir * std::max(rates.differ, rates.noise));
    }
  return most;
}

// Answers that differ, as an area, with the noise as a line across it: what stands out above the line is mistakes.
void StranglerPanel::paintDifferences(QPainter& painter, const TimelineAxis& axis, const RouteLane& lane,
                                      const QRectF& band) const {
  const Look& look = Look::instance();
  const double most = mostDifferences();
  for (const RoutePiece& piece : lane.pieces) {
    if (piece.step.stage != Stage::shadow) continue;
    const auto y = [&](double share) { return band.bottom() - band.height() * std::min(1.0, share / most); };
    QPolygonF area, noise;
    RouteCounts seen;
    const std::size_t last = std::min(reached(), history_.bucketOf(piece.to));
    for (std::size_t i = history_.bucketOf(piece.from); i <= last; ++i) {
      seen += lane.counts[i];
      const double x = std::clamp(xOfBucket(i + 1, axis), axis.xOf(piece.from), axis.xOf(piece.to));
      if (seen.compared > 0) area << QPointF(x, y(rate(seen.differed, seen.compared)));
      if (seen.controls > 0) noise << QPointF(x, y(rate(seen.noisy, seen.controls)));
    }
    if (area.isEmpty()) continue;
    area << QPointF(area.back().x(), band.bottom()) << QPointF(area.front().x(), band.bottom());
    painter.setPen(Qt::NoPen);
    painter.setBrush(look.of(Standing::undecided));
    painter.drawPolygon(area);
    painter.setPen(QPen(look.ink(), 1.5 * scale()));
    painter.drawPolyline(noise);
  }
}

void StranglerPanel::paintDrift(QPainter& painter, const TimelineAxis& axis, const RouteLane& lane, double top) const {
  std::uint32_t most = 1;
  for (const RouteData& part : lane.data) most = std::max(most, part.differing);
  const double high = kDriftHeight * scale();
  for (std::size_t i = 0; i <= reached() && !lane.data.empty(); ++i) {
    if (lane.data[i].differing == 0) continue;
    const double tall = std::max(high / 2, high * rate(lane.data[i].differing, most));
    const double x = xOfBucket(i, axis);
    painter.fillRect(QRectF(x, top + high - tall, xOfBucket(i + 1, axis) - x + 0.5, tall),
                     Look::instance().of(Standing::refusing));
  }
}

void StranglerPanel::paintKey(QPainter& painter, double width) const {
  const Look& look = Look::instance();
  const double s = scale(), top = axisBottom(), box = 9 * s;
  const auto& lanes = history_.lanes();
  const bool hasData = !lanes.empty() && !lanes.front().data.empty();
  const bool isCompared = std::any_of(lanes.begin(), lanes.end(), [](const RouteLane& lane) {
    return std::any_of(lane.pieces.begin(), lane.pieces.end(),
                       [](const RoutePiece& piece) { return piece.step.stage == Stage::shadow; });
  });
  std::vector<std::pair<QString, QBrush>> key{{tr("legacy system"), look.hairline()},
                                              {tr("new service"), look.of(Standing::serving)},
                                              {tr("failed or wrong"), look.of(Standing::refusing)}};
  if (hasData) key.insert(key.begin() + 1, {tr("backfilled"), ofData()});
  if (isCompared) {
    key.emplace_back(tr("response mismatch"), look.of(Standing::undecided));
    key.emplace_back(tr("baseline noise"), look.ink());
  }
  if (hasData) key.emplace_back(tr("data mismatch"), look.of(Standing::refusing));
  painter.setFont(look.words(10.5));
  double x = 0;
  for (const auto& [text, brush] : key) {
    const double wide = painter.fontMetrics().horizontalAdvance(text) + box + 18 * s;
    if (x + wide > width) break;
    const bool isLine = brush.color() == look.ink();
    painter.fillRect(QRectF(x, top + (kKeyHeight * s - (isLine ? 2 * s : box)) / 2, box, isLine ? 2 * s : box), brush);
    painter.setPen(look.quietInk());
    painter.drawText(QRectF(x + box + 5 * s, top, wide, kKeyHeight * s), Qt::AlignVCenter | Qt::AlignLeft, text);
    x += wide;
  }
}

void StranglerPanel::paintContent(QPainter& painter, const TimelineAxis& axis, const QRect& visible) {
  for (std::size_t i = 0; i < history_.lanes().size(); ++i) {
    const RouteLane& lane = history_.lanes()[i];
    const double top = static_cast<double>(i) * rowHeight();
    if (top + rowHeight() < visible.top() || top > visible.bottom()) continue;
    const QRectF band = bandOf(i, axis);
    painter.save();
    painter.setClipRect(band.adjusted(0, 0, 0, (kDriftHeight + kRowGap) * scale()), Qt::IntersectClip);
    painter.setRenderHint(QPainter::Antialiasing, false);
    painter.fillRect(band, Look::instance().hairline());
    paintCopied(painter, axis, lane, band);
    paintShare(painter, axis, lane, band);
    paintDrift(painter, axis, lane, driftTop(i));
    painter.setRenderHint(QPainter::Antialiasing);
    paintDifferences(painter, axis, lane, band);
    paintStates(painter, axis, lane, band);
    painter.restore();
  }
  paintKey(painter, axis.width());
}

RouteCounts StranglerPanel::countsAround(const RouteLane& lane, Instant time) const {
  const auto half =
      static_cast<std::size_t>(std::max<std::int64_t>(1, Duration::milliseconds(500) / history_.bucket()));
  const std::size_t middle = history_.bucketOf(time);
  RouteCounts sum;
  for (std::size_t i = middle - std::min(middle, half); i <= std::min(middle + half, lane.counts.size() - 1); ++i)
    sum += lane.counts[i];
  return sum;
}

QString StranglerPanel::figureAt(const RouteLane& lane, Instant time) const {
  const Stage stage = lane.pieceAt(time).step.stage;
  if (stage == Stage::legacy) {
    const double copied = lane.data.empty() ? 0 : lane.data[history_.bucketOf(time)].copied;
    return copied > 0 && copied < 1 ? tr("%1 backfilled").arg(percent(copied)) : QString();
  }
  if (stage == Stage::shadow) {
    const Rates rates = ratesAt(lane, time);
    return tr("%1 mismatch, noise %2").arg(percent(rates.differ), percent(rates.noise));
  }
  const RouteCounts counts = countsAround(lane, time);
  const std::uint32_t all = counts.toOld + counts.toNew;
  if (all == 0) return {};
  const std::uint32_t hurt = counts.wrong + counts.failed;
  return hurt == 0 ? percent(rate(counts.toNew, all))
                   : tr("%1, %2 failed or wrong")
                         .arg(percent(rate(counts.toNew, all)), percent(std::min(1.0, rate(hurt, all))));
}

QString StranglerPanel::describe(const RouteLane& lane, Instant time) const {
  const RoutePiece& piece = lane.pieceAt(time);
  const RouteCounts counts = countsAround(lane, time);
  const std::uint32_t all = counts.toOld + counts.toNew;
  QString text = tr("%1 since %2").arg(wordOf(piece.step), timeText(piece.from));
  if (all > 0) text += tr("; %1 of the requests go to the new service").arg(percent(rate(counts.toNew, all)));
  if (piece.step.stage == Stage::shadow) {
    const Rates rates = ratesAt(lane, time);
    text += tr("; %1 of responses differ, baseline noise %2").arg(percent(rates.differ), percent(rates.noise));
  }
  if (counts.wrong > 0) text += tr("; %1 wrong responses").arg(counts.wrong);
  if (counts.failed > 0) text += tr("; %1 failed requests").arg(counts.failed);
  if (lane.data.empty()) return text;
  const RouteData& kept = lane.data[history_.bucketOf(time)];
  if (kept.copied < 1) text += tr("; %1 backfilled").arg(percent(kept.copied));
  if (kept.differing > 0) text += tr("; %1 entities differ between the two systems").arg(kept.differing);
  return text;
}

void StranglerPanel::paintMoment(QPainter& painter, const TimelineAxis& axis, const QRect&) {
  const Look& look = Look::instance();
  const double s = scale();
  painter.setFont(look.words(11));
  for (std::size_t i = 0; i < history_.lanes().size(); ++i) {
    const QString text = figureAt(history_.lanes()[i], session().time());
    if (text.isEmpty()) continue;
    const double width = painter.fontMetrics().horizontalAdvance(text) + 8 * s;
    const double x = besidePlayhead(axis, width);
    const QRectF where(x, bandOf(i, axis).bottom() - 13 * s, width, 13 * s);  // below the words of the states
    painter.fillRect(where, look.panel());
    painter.setPen(look.ink());
    painter.drawText(where, Qt::AlignCenter, text);
  }
}

void StranglerPanel::paintGutter(QPainter& painter, const QRect& visible) {
  const Look& look = Look::instance();
  const double s = scale();
  painter.fillRect(visible, look.panel());
  painter.setFont(look.figures(12));
  for (std::size_t i = 0; i < history_.lanes().size(); ++i) {
    const RouteLane& lane = history_.lanes()[i];
    const QRectF where(0, static_cast<double>(i) * rowHeight(), visible.width(), rowHeight());
    if (session().selectedNode() == lane.service)
      painter.fillRect(where.adjusted(0, 1, 0, -1), palette().color(QPalette::Highlight));
    painter.setPen(look.ink());
    painter.drawText(where.adjusted(10 * s, 0, -4 * s, 0), Qt::AlignVCenter | Qt::AlignLeft, qt(lane.name));
    painter.setPen(look.hairline());
    painter.drawLine(where.bottomLeft(), where.bottomRight());
  }
}

TimeView::Hit StranglerPanel::hitAt(const QPointF& at) {
  const auto row = static_cast<std::size_t>(std::max(0.0, at.y()) / rowHeight());
  if (at.y() < 0 || row >= history_.lanes().size()) return {};
  const RouteLane& lane = history_.lanes()[row];
  if (at.x() < 0) return {{}, lane.service, qt(lane.name)};
  const Instant time = axis().timeAt(at.x());
  const RoutePiece& piece = lane.pieceAt(time);
  const bool hasEvent = static_cast<std::uint64_t>(piece.event) > 0;
  return {hasEvent ? std::optional(piece.event) : std::nullopt, lane.service, describe(lane, time)};
}

QString StranglerPanel::textEquivalent() const {
  QString said;
  for (const RouteLane& lane : history_.lanes()) said += qt(lane.name) + ": " + describe(lane, session().time()) + "\n";
  return said;
}

}  // namespace orrery::gui
