#include "patterns/publish_subscribe_panel.h"

#include <algorithm>

#include <QPainter>
#include <QScrollBar>

#include "models/qt_text.h"
#include "run_file/sqlite.h"
#include "views/common/glyphs.h"

namespace orrery::gui {

namespace {

// In pixels at scale 1.
constexpr double kLegHeight = 16;
constexpr double kBacklogHeight = 38, kGap = 8;
constexpr double kOwnerHeight = 15;
constexpr double kHintHeight = 18;

// Of a longer way the first and the last ones.
constexpr std::ptrdiff_t kLegsShown = 40;

QString wordOf(Mishap::What what) {
  switch (what) {
    case Mishap::What::lost: return PublishSubscribePanel::tr("lost");
    case Mishap::What::doneAgain: return PublishSubscribePanel::tr("duplicated");
    case Mishap::What::outOfOrder: return PublishSubscribePanel::tr("out of order");
    case Mishap::What::putAside: return PublishSubscribePanel::tr("dead-lettered");
    case Mishap::What::triedAgain: return PublishSubscribePanel::tr("retried");
  }
  return {};
}

// Each has a row.
std::vector<Mishap::What> kindsOf(const Subscription& subscription) {
  std::set<Mishap::What> kinds;
  for (const Mishap& mishap : subscription.mishaps) kinds.insert(mishap.what);
  return {kinds.begin(), kinds.end()};
}

// "31 lost", as far as the run was seen: as often as it happened, but messages that are tried again each once.
QString countText(const Subscription& subscription, Mishap::What what, Instant until) {
  std::set<std::int64_t> messages;
  std::size_t count = 0;
  for (const Mishap& mishap : subscription.mishaps)
    if (mishap.what == what && mishap.since <= until &&
        (what != Mishap::What::triedAgain || messages.insert(mishap.operation).second))
      ++count;
  return count == 0 ? QString() : QStringLiteral("%1 %2").arg(count).arg(wordOf(what));
}

double rebalancesTop(const Subscription& subscription) {
  return kBacklogHeight + kOwnerHeight * static_cast<double>(kindsOf(subscription).size());
}

std::int32_t mostBehind(const Subscription& subscription) {
  return subscription.behind.empty() ? 0 : *std::max_element(subscription.behind.begin(), subscription.behind.end());
}

double ownersTop(const Subscription& subscription) {
  return rebalancesTop(subscription) + (subscription.rebalances.empty() ? 0 : kOwnerHeight);
}

}  // namespace

bool PublishSubscribePanel::isOffered(const RunSession& session) { return !readersOf(session.file()).empty(); }

PublishSubscribePanel::PublishSubscribePanel(RunSession& session, QWidget* parent)
    : TimeView(session, tr("Topics"), parent), history_(session.file()) {
  readInPieces([this](std::size_t events) {
    const bool isMore = history_.readOn(events);
    if (!isMore) traceWay();
    return isMore;
  });
  connect(&session, &RunSession::selectionChanged, this, [this] { follow(); });
  // The way and the counts go as far as the run was seen.
  constexpr int kFollowMs = 200;
  auto* following = new QTimer(this);
  following->setSingleShot(true);
  connect(following, &QTimer::timeout, this, &PublishSubscribePanel::traceWay);
  connect(&session, &RunSession::moved, this, [&session, following] {
    if (session.isCovered() && !following->isActive()) following->start(kFollowMs);
  });
  connect(&session, &RunSession::coverChanged, this, &PublishSubscribePanel::traceWay);
  addCommand(tr("Trace the next message that had a delivery problem"), QKeySequence(Qt::Key_M),
             [this] { selectNextMishap(); });
  follow();
}

// The way of a message stays until another one is selected, or nothing at all.
void PublishSubscribePanel::follow() {
  std::optional<std::int64_t> message;
  if (const auto selected = session().selectedEvent()) {
    try {
      if (const auto event = session().file().event(*selected)) message = messageOf(event->record);
    } catch (const SqliteError& error) {
      return session().fail(error);
    }
    if (!message) return;
  }
  if (std::exchange(message_, message) == message) return;
  if (!message && spanBefore_) sharedAxis().show(*std::exchange(spanBefore_, {}));
  traceWay();
  verticalScrollBar()->setValue(0);
}

void PublishSubscribePanel::traceWay() {
  way_ = message_ ? history_.wayOf(*message_, session().lastSeen()) : std::vector<Leg>();
  if (const std::ptrdiff_t more = std::ssize(way_) - kLegsShown; more > 1) {
    const auto first = way_.begin() + kLegsShown * 3 / 4;
    *first = {first->from, first[more].from, first->event,
              kNoNode,     Standing::down,   tr("%1 more steps and attempts").arg(more).toStdString()};
    way_.erase(first + 1, first + more);
  }
  updateScrollRange();
  invalidate();
}

void PublishSubscribePanel::showWay() {
  if (way_.empty()) return;
  Instant last = way_.back().from;
  for (const Leg& leg : way_)
    if (leg.to != Instant::max()) last = std::max(last, leg.to);
  if (!spanBefore_) spanBefore_ = sharedAxis().span();
  sharedAxis().show(around(way_.front().from, last, session().file().info().end));
}

void PublishSubscribePanel::clicked(const Hit& hit) {
  const auto before = message_;
  TimeView::clicked(hit);
  if (message_ != before) showWay();
}

// The worst first, and round the end.
void PublishSubscribePanel::selectNextMishap() {
  std::vector<Mishap> all;
  for (const Subscription& one : history_.subscriptions())
    all.insert(all.end(), one.mishaps.begin(), one.mishaps.end());
  std::ranges::stable_sort(all, {}, &Mishap::what);
  std::set<std::int64_t> known;
  std::erase_if(
      all, [&](const Mishap& one) { return one.since > session().seenUntil() || !known.insert(one.operation).second; });
  if (all.empty()) return;
  auto next = std::ranges::find(all, message_.value_or(0), &Mishap::operation);
  if (next == all.end() || ++next == all.end()) next = all.begin();
  clicked(hitOn(next->operation, {}));
}

double PublishSubscribePanel::wayHeight() const {
  return way_.empty() ? 0 : (kLegHeight * static_cast<double>(way_.size() + 1) + kGap) * scale();
}

QString PublishSubscribePanel::headline() const {
  QStringList fates;
  for (const Subscription& one : history_.subscriptions()) {
    std::optional<Mishap::What> worst;
    for (const Mishap& mishap : one.mishaps)
      if (mishap.operation == message_ && mishap.since <= session().seenUntil())
        worst = std::min(mishap.what, worst.value_or(mishap.what));
    if (worst) fates << tr("%1 for %2").arg(wordOf(*worst), qt(one.group));
  }
  return tr("Message %1").arg(*message_) + (fates.isEmpty() ? QString() : ": " + fates.join(", "));
}

double PublishSubscribePanel::groupHeight(const Subscription& subscription) const {
  return (ownersTop(subscription) + kGap + kOwnerHeight * static_cast<double>(subscription.partitions.size())) *
         scale();
}

int PublishSubscribePanel::contentHeight() const {
  double height = wayHeight() + (way_.empty() ? kHintHeight * scale() : 0);
  for (const Subscription& one : history_.subscriptions()) height += groupHeight(one);
  return static_cast<int>(height);
}

std::int32_t PublishSubscribePanel::behindAt(const Subscription& subscription, Instant time) const {
  if (subscription.behind.empty()) return 0;
  const auto at = static_cast<std::size_t>(time.since_start() / history_.bucket());
  return subscription.behind[std::min(at, subscription.behind.size() - 1)];
}

QString PublishSubscribePanel::owned(const OwnedPiece& piece) const {
  return piece.owner == kNoNode ? tr("unassigned") : qt(session().file().node_name(piece.owner));
}

// A dot for each step and a bar for what lasts; its words stand beside it, or in it where there is no other room.
void PublishSubscribePanel::paintWay(QPainter& painter, const TimelineAxis& axis) const {
  const Look& look = Look::instance();
  const double s = scale(), high = kLegHeight * s;
  const double room = std::min(axis.width(), axis.xOf(std::min(session().seenUntil(), session().reached())));
  QFont bold = look.words(11);
  bold.setWeight(QFont::DemiBold);
  painter.setFont(bold);
  painter.setPen(look.ink());
  painter.drawText(QRectF(4 * s, 0, axis.width(), high), Qt::AlignVCenter, headline());
  painter.setFont(look.words(11));
  double top = 0;
  for (const Leg& leg : way_) {
    top += high;
    QRectF bar = stretchOf(leg.from, leg.to, axis, 3 * s, top + 1.5 * s, high - 3 * s);
    QColor fill = look.of(leg.standing);
    if (leg.from == leg.to) {
      bar = QRectF(bar.left() - 4 * s, bar.center().y() - 4 * s, 8 * s, 8 * s);
      painter.setBrush(fill);
      painter.drawEllipse(bar);
    } else {
      fill.setAlphaF(0.55F);
      painter.fillRect(bar, fill);
    }
    const double width = painter.fontMetrics().horizontalAdvance(qt(leg.text)) + 10 * s;
    const double x = bar.right() + width <= room ? bar.right() : width <= bar.left() ? bar.left() - width : bar.left();
    painter.drawText(QRectF(std::max(0.0, std::min(x, room - width)), top, width, high), Qt::AlignCenter, qt(leg.text));
  }
  painter.setPen(look.quietInk());
  painter.drawLine(QLineF(0, 0, axis.width(), 0).translated(0, wayHeight() - kGap * s / 2));
}

void PublishSubscribePanel::paintMishaps(QPainter& painter, const TimelineAxis& axis, const Subscription& subscription,
                                         double top) const {
  const double s = scale();
  for (const Mishap::What what : kindsOf(subscription)) {
    const QColor colour =
        what == Mishap::What::triedAgain ? Look::instance().slow() : Look::instance().of(Standing::refusing);
    double painted = -2;
    for (const Mishap& mishap : subscription.mishaps)
      if (const double x = axis.xOf(mishap.time);
          mishap.what == what && mishap.since <= session().seenUntil() && x >= painted + 1 && x <= axis.width()) {
        painter.fillRect(QRectF(x - s, top + 2 * s, 2.5 * s, (kOwnerHeight - 4) * s), colour);
        painted = x;
      }
    top += kOwnerHeight * s;
  }
}

void PublishSubscribePanel::paintRebalances(QPainter& painter, const TimelineAxis& axis,
                                            const Subscription& subscription, double top) const {
  const Look& look = Look::instance();
  const double s = scale();
  painter.setFont(look.words(10));
  double written = 0;
  for (const Rebalance& one : subscription.rebalances) {
    if (one.to < axis.span().from || axis.span().to() < one.from) continue;
    const QRectF bar = stretchOf(one.from, one.to, axis, 2, top + 3 * s, (kOwnerHeight - 6) * s);
    painter.fillRect(bar, look.of(Standing::undecided));
    if (one.to == Instant::max() || bar.right() < written) continue;
    written = bar.right() + 44 * s;
    painter.setPen(look.ink());
    painter.drawText(QRectF(bar.right() + 3 * s, top, 80 * s, kOwnerHeight * s), Qt::AlignVCenter | Qt::AlignLeft,
                     qt(to_text(one.to - one.from)));
  }
}

void PublishSubscribePanel::paintBacklog(QPainter& painter, const TimelineAxis& axis, const Subscription& subscription,
                                         double top) const {
  const Look& look = Look::instance();
  const double height = (kBacklogHeight - 6) * scale(), bottom = top + kBacklogHeight * scale();
  const std::int32_t most = std::max(1, mostBehind(subscription));
  QPolygonF area;
  area << QPointF(axis.xOf(Instant::start()), bottom);
  for (std::size_t i = 0; i < subscription.behind.size(); ++i)
    area << QPointF(axis.xOf(Instant::at(history_.bucket() * static_cast<std::int64_t>(i + 1))),
                    bottom - height * subscription.behind[i] / most);
  area << QPointF(area.back().x(), bottom);
  QColor fill = look.of(Standing::undecided);
  fill.setAlphaF(0.55F);
  painter.setPen(QPen(look.quietInk(), 1));
  painter.setBrush(fill);
  painter.drawPolygon(area);
}

void PublishSubscribePanel::paintOwners(QPainter& painter, const TimelineAxis& axis, const Subscription& subscription,
                                        double top) const {
  const Look& look = Look::instance();
  const double s = scale();
  painter.setFont(look.words(10));
  const auto& nodes = session().file().info().nodes;
  const auto first = std::find_if(nodes.begin(), nodes.end(),
                                  [&](const RunInfo::NodeInfo& node) { return node.group == subscription.group; });
  for (const auto& [partition, pieces] : subscription.partitions) {
    for (const OwnedPiece& piece : pieces) {
      if (piece.to < axis.span().from || axis.span().to() < piece.from) continue;
      const QRectF where = stretchOf(piece.from, piece.to, axis, 1, top + 1 * s, (kOwnerHeight - 2) * s);
      if (piece.owner == kNoNode) {
        painter.fillRect(where, QBrush(look.of(Standing::refusing), Qt::BDiagPattern));
        continue;
      }
      QColor fill = look.ofTerm(static_cast<std::int64_t>(index(piece.owner)) - (first - nodes.begin()));
      fill.setAlphaF(look.isDark() ? 0.4F : 0.75F);
      painter.fillRect(where, fill);
      const QString name = owned(piece);
      if (painter.fontMetrics().horizontalAdvance(name) + 8 * s > where.width()) continue;
      painter.setPen(look.ink());
      painter.drawText(where.adjusted(4 * s, 0, 0, 0), Qt::AlignVCenter | Qt::AlignLeft, name);
    }
    top += kOwnerHeight * s;
  }
}

void PublishSubscribePanel::paintContent(QPainter& painter, const TimelineAxis& axis, const QRect& visible) {
  painter.setRenderHint(QPainter::Antialiasing);
  if (!way_.empty()) paintWay(painter, axis);
  double top = wayHeight();
  for (const Subscription& one : history_.subscriptions()) {
    if (top < visible.bottom() && top + groupHeight(one) > visible.top()) {
      if (!one.behind.empty()) paintBacklog(painter, axis, one, top);
      paintMishaps(painter, axis, one, top + kBacklogHeight * scale());
      paintRebalances(painter, axis, one, top + rebalancesTop(one) * scale());
      paintOwners(painter, axis, one, top + ownersTop(one) * scale());
    }
    top += groupHeight(one);
  }
  if (!way_.empty()) return;
  painter.setPen(Look::instance().quietInk());
  painter.setFont(Look::instance().words(10));
  painter.drawText(QRectF(6 * scale(), top, axis.width(), kHintHeight * scale()), Qt::AlignVCenter | Qt::AlignLeft,
                   tr("Click a marker or the backlog to trace a message's delivery attempts"));
}

void PublishSubscribePanel::paintMoment(QPainter& painter, const TimelineAxis& axis, const QRect&) {
  const Look& look = Look::instance();
  const double s = scale();
  painter.setFont(look.words(11));
  double top = wayHeight();
  for (const Subscription& one : history_.subscriptions()) {
    const QString text = tr("backlog %1").arg(behindAt(one, session().time()));
    const double width = painter.fontMetrics().horizontalAdvance(text) + 10 * s;
    const double x = besidePlayhead(axis, width);
    const QRectF where(x, top + 3 * s, width, 16 * s);
    painter.fillRect(where, look.panel());
    painter.setPen(look.ink());
    painter.drawText(where, Qt::AlignCenter, text);
    top += groupHeight(one);
  }
}

void PublishSubscribePanel::paintGutter(QPainter& painter, const QRect& visible) {
  const Look& look = Look::instance();
  const double s = scale(), width = visible.width();
  painter.fillRect(visible, look.panel());
  const auto line = [&](double top, double height, const QString& text, const QColor& ink, const QFont& font) {
    painter.setPen(ink);
    painter.setFont(font);
    painter.drawText(QRectF(10 * s, top, width - 14 * s, height), Qt::AlignVCenter | Qt::AlignLeft, text);
  };
  if (!way_.empty()) line(0, kLegHeight * s, tr("M: next, Esc: back"), look.quietInk(), look.words(10));
  for (std::size_t i = 0; i < way_.size(); ++i)
    line(static_cast<double>(i + 1) * kLegHeight * s, kLegHeight * s, qt(session().file().node_name(way_[i].node)),
         look.ink(), look.figures(11));
  double top = wayHeight();
  for (const Subscription& one : history_.subscriptions()) {
    line(top + 4 * s, 16 * s, qt(one.group), look.ink(), look.figures(12));
    if (!session().isCovered())
      line(top + 21 * s, 14 * s, tr("peak backlog %1").arg(mostBehind(one)), look.quietInk(), look.words(10));
    double row = top + kBacklogHeight * s;
    for (const Mishap::What what : kindsOf(one)) {
      line(row, kOwnerHeight * s, countText(one, what, session().seenUntil()), look.of(Tone::failing), look.words(11));
      row += kOwnerHeight * s;
    }
    if (!one.rebalances.empty()) line(row, kOwnerHeight * s, tr("rebalances"), look.quietInk(), look.words(10));
    row = top + ownersTop(one) * s;
    for (const auto& [partition, pieces] : one.partitions) {
      line(row, kOwnerHeight * s, tr("partition %1").arg(partition), look.quietInk(), look.words(10));
      row += kOwnerHeight * s;
    }
    top += groupHeight(one);
  }
}

TimeView::Hit PublishSubscribePanel::hitOn(std::optional<std::int64_t> message, const QString& text) const {
  if (!message) return {{}, {}, text};
  return {history_.firstEventOf(*message), {}, text + tr("\nClick to trace message %1").arg(*message)};
}

TimeView::Hit PublishSubscribePanel::hitAt(const QPointF& at) {
  const Instant time = axis().timeAt(std::max(0.0, at.x()));
  if (!way_.empty() && at.y() < wayHeight()) {
    const auto row = static_cast<std::size_t>(std::max(0.0, at.y() / (kLegHeight * scale()) - 1));
    const Leg& leg = way_[std::min(row, way_.size() - 1)];
    const QString took =
        leg.to == leg.from || leg.to == Instant::max() ? QString() : tr(", for %1").arg(qt(to_text(leg.to - leg.from)));
    return {leg.event, {}, tr("at %1%2: %3").arg(timeText(leg.from), took, qt(leg.text))};
  }
  double top = wayHeight();
  for (const Subscription& one : history_.subscriptions()) {
    const double rows = top + ownersTop(one) * scale();
    if (at.y() < top + kBacklogHeight * scale())
      return hitOn(history_.messageAt(one, time),
                   tr("%1: backlog of %2 messages").arg(qt(one.group)).arg(behindAt(one, time)));
    const std::vector<Mishap::What> kinds = kindsOf(one);
    if (const auto kind = static_cast<std::size_t>(((at.y() - top) / scale() - kBacklogHeight) / kOwnerHeight);
        kind < kinds.size()) {
      const Mishap nearest = std::ranges::min(one.mishaps, {}, [&](const Mishap& mishap) {
        return std::pair(mishap.what != kinds[kind], std::abs((mishap.time - time).seconds()));
      });
      return nearest.since > session().seenUntil() ? Hit() : hitOn(nearest.operation, wordOf(nearest.what));
    }
    if (at.y() < rows) {
      for (const Rebalance& rebalance : one.rebalances)
        if (rebalance.from <= time && time < rebalance.to)
          return {rebalance.event, {}, tr("%1 rebalancing since %2").arg(qt(one.group), timeText(rebalance.from))};
      return {};
    }
    const auto row = static_cast<std::size_t>((at.y() - rows) / (kOwnerHeight * scale()));
    if (row < one.partitions.size()) {
      const auto& [partition, pieces] = *std::next(one.partitions.begin(), static_cast<std::ptrdiff_t>(row));
      for (const OwnedPiece& piece : pieces)
        if (piece.from <= time && time < piece.to)
          return {piece.event, piece.owner == kNoNode ? std::nullopt : std::optional(piece.owner),
                  tr("partition %1: %2 since %3").arg(partition).arg(owned(piece), timeText(piece.from))};
      return {};
    }
    top += groupHeight(one);
  }
  return {};
}

QString PublishSubscribePanel::textEquivalent() const {
  QString text;
  for (const Subscription& one : history_.subscriptions()) {
    text += tr("%1: backlog of %2 messages").arg(qt(one.group)).arg(behindAt(one, session().time())) + "\n";
    for (const Mishap::What what : kindsOf(one)) text += countText(one, what, session().seenUntil()) + "\n";
    for (const auto& [partition, pieces] : one.partitions)
      for (const OwnedPiece& piece : pieces)
        if (piece.from <= session().time() && session().time() < piece.to)
          text += tr("partition %1: %2").arg(partition).arg(owned(piece)) + "\n";
  }
  if (!way_.empty()) text += headline() + "\n";
  for (const Leg& leg : way_) text += qt(session().file().node_name(leg.node)) + " " + qt(leg.text) + "\n";
  return text;
}

}  // namespace orrery::gui
