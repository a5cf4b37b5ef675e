#include "patterns/sharding_panel.h"

#include <algorithm>
#include <cmath>

#include <QPainter>
#include <QToolButton>

#include "models/qt_text.h"
#include "views/common/local_commands.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

// From the top down, in pixels at scale 1.
constexpr double kNameLeast = 9, kLane = 13, kApart = 4, kWaitsHeight = 38;
constexpr float kUnmoved = 0.42F;  // the opacity of data that lies where it did at the start

}  // namespace

bool ShardingPanel::isOffered(const RunSession& session) {
  const auto& nodes = session.file().info().nodes;
  return std::any_of(nodes.begin(), nodes.end(), [](const RunInfo::NodeInfo& node) {
    return node.kind == "shard-directory" || node.kind == "quorum-store";
  });
}

ShardingPanel::ShardingPanel(RunSession& session, QWidget* parent)
    : TimeView(session, tr("Shards"), parent),
      space_(session.file()),
      hot_(session.file()),
      waits_(session.file()),
      order_(new QToolButton(viewport())) {
  readOn();
  readOnGrowth([this] { readOn(); });
  const QString told = tr("Order the key space by shard instead of by key or hash");
  addCommand(told, QKeySequence(Qt::Key_O), [this] { order_->toggle(); });
  order_->setText(tr("Sort by shard"));
  order_->setToolTip(hintOf(told, QKeySequence(Qt::Key_O)));
  order_->setCheckable(true);
  order_->setFocusPolicy(Qt::NoFocus);
  connect(order_, &QToolButton::toggled, this, [this](bool isSorted) {
    space_.setOrder(isSorted ? KeySpace::Order::shards : KeySpace::Order::placement);
    invalidate();
  });
  const auto restyle = [this] {
    order_->setFont(Look::instance().words(11));
    order_->setGeometry(2, 1, gutterWidth() - 5, rulerHeight() - 3);
  };
  restyle();
  connect(&Look::instance(), &Look::changed, this, restyle);
}

void ShardingPanel::readOn() {
  space_.update();
  hot_.update(space_);
  waits_.update();
  std::set<NodeId> first;
  for (const KeyStrip& strip : space_.strips()) first.insert(strip.first());
  firstShards_.assign(first.begin(), first.end());
  newShards_ = space_.shards();
  std::erase_if(newShards_, [&](NodeId shard) { return first.contains(shard); });
}

int ShardingPanel::contentHeight() const { return std::max(1, viewport()->height() - rulerHeight() - 2); }

double ShardingPanel::waitsHeight() const { return std::min(kWaitsHeight * scale(), 0.24 * contentHeight()); }

double ShardingPanel::laneHeight() const {
  return newShards_.empty() ? 0
                            : std::min(kLane * scale(), 0.3 * contentHeight() / static_cast<double>(newShards_.size()));
}

double ShardingPanel::waitsTop() const { return contentHeight() - waitsHeight(); }

double ShardingPanel::lanesTop() const {
  return waitsTop() - (newShards_.empty() ? 0 : kApart + laneHeight() * static_cast<double>(newShards_.size()));
}

double ShardingPanel::bandHeight() const { return std::max(1.0, lanesTop() - kApart); }

std::vector<ShardingPanel::Row> ShardingPanel::rows() const {
  std::vector<Row> rows;
  const double height = bandHeight();
  for (const KeyStrip& strip : space_.strips()) {
    if (rows.empty() || rows.back().shard != strip.first())
      rows.push_back({strip.first(), false, strip.top * height, 0});
    rows.back().height = strip.bottom * height - rows.back().top;
  }
  const auto isLow = [&](const Row& row) { return row.height < kNameLeast * scale(); };
  if (rows.size() > firstShards_.size() || std::ranges::any_of(rows, isLow)) rows.clear();
  double top = lanesTop();
  for (const NodeId shard : newShards_) {
    rows.push_back({shard, true, top, laneHeight()});
    top += laneHeight();
  }
  return rows;
}

// Of a store without a leader the band shows the first of the nodes that keep a key.
QString ShardingPanel::shareText(NodeId shard, Instant time) const {
  const bool isRing = session().file().info().nodes[index(shard)].kind == "quorum-store";
  return (isRing ? tr("%1% of the ring") : tr("%1% of the data")).arg(qRound(100 * space_.shareOf(shard, time)));
}

QColor ShardingPanel::colorOf(NodeId shard) const { return Look::instance().ofOwner(space_.placeInGroup(shard)); }

QString ShardingPanel::nameOf(NodeId shard) const { return qt(session().file().node_name(shard)); }

void ShardingPanel::paintBand(QPainter& painter, const TimelineAxis& axis) const {
  const double height = bandHeight();
  const auto fill = [&](const KeyStrip& strip, const KeyStay& stay, double least, const QBrush& brush) {
    // On whole pixels, so that neighbours touch.
    const double top = std::round(strip.top * height), high = std::max(least, std::round(strip.bottom * height) - top);
    if (high == 0 || stay.to < axis.span().from || axis.span().to() < stay.from) return;
    painter.fillRect(stretchOf(stay.from, stay.to, axis, 0.5, std::min(top, height - least), high), brush);
  };
  for (const KeyStrip& strip : space_.strips())
    for (const KeyStay& stay : strip.owned) {
      QColor colour = colorOf(stay.shard);
      if (stay.shard == strip.first()) colour.setAlphaF(kUnmoved);
      fill(strip, stay, 0, colour);
    }
  // However little has moved or is on its way, it is to be seen.
  for (const KeyStrip& strip : space_.strips())
    for (const KeyStay& stay : strip.owned) {
      if (stay.shard == strip.first() || std::round(strip.top * height) < std::round(strip.bottom * height)) continue;
      QColor colour = colorOf(stay.shard);
      colour.setAlphaF(static_cast<float>((strip.bottom - strip.top) * height));
      fill(strip, stay, 1, colour);
    }
  for (const KeyStrip& strip : space_.strips())
    for (const KeyStay& stay : strip.moving) {
      const double least = std::round(height / 60);
      fill(strip, stay, least, colorOf(stay.shard));
      fill(strip, stay, least, QBrush(Look::instance().ink(), Qt::DiagCrossPattern));
    }
}

void ShardingPanel::paintContent(QPainter& painter, const TimelineAxis& axis, const QRect&) {
  painter.setRenderHint(QPainter::Antialiasing, false);
  paintBand(painter, axis);
  painter.setPen(Look::instance().panel());
  for (const Row& row : rows()) {
    if (row.isNew)
      paintLane(painter, axis, row);
    else if (row.top > 0)
      painter.drawLine(QPointF(0, std::round(row.top)), QPointF(axis.width(), std::round(row.top)));
  }
  paintHotRanges(painter, axis);
  painter.setRenderHint(QPainter::Antialiasing);
  paintHotSpots(painter, axis);
  paintWaits(painter, axis);
}

// How much of the data a shard has that had none: full where it has most of all.
void ShardingPanel::paintLane(QPainter& painter, const TimelineAxis& axis, const Row& row) const {
  std::int64_t most = 1;
  for (const NodeId shard : newShards_)
    for (const auto& [time, held] : space_.heldBy(shard)) most = std::max(most, held);
  const auto& steps = space_.heldBy(row.shard);
  const double room = row.height * 0.85;
  for (auto step = steps.begin(); step != steps.end(); ++step) {
    const Instant until = std::next(step) == steps.end() ? Instant::max() : std::next(step)->first;
    const double high = room * static_cast<double>(step->second) / static_cast<double>(most);
    if (until < axis.span().from || axis.span().to() < step->first) continue;
    painter.fillRect(stretchOf(step->first, until, axis, 0, row.top + 1 + room - high, high), colorOf(row.shard));
  }
}

// How much each new shard has by now stands where its lane is still empty.
void ShardingPanel::paintMoment(QPainter& painter, const TimelineAxis& axis, const QRect&) {
  if (laneHeight() < kNameLeast) return;
  painter.setFont(Look::instance().words(std::min(11.0, laneHeight() / scale())));
  painter.setPen(Look::instance().ink());
  QRectF lane(4 * scale(), lanesTop(), axis.width(), laneHeight());
  for (const NodeId shard : newShards_) {
    painter.drawText(lane, Qt::AlignVCenter | Qt::TextDontClip, shareText(shard, session().time()));
    lane.translate(0, laneHeight());
  }
}

void ShardingPanel::paintHotRanges(QPainter& painter, const TimelineAxis& axis) const {
  const Look& look = Look::instance();
  const double thick = bandHeight() / HotRanges::kParts, line = 15 * scale();
  std::optional<QPointF> words;
  for (const auto& [from, position] : hot_.all()) {
    if (from + HotRanges::kBucket < axis.span().from || axis.span().to() < from) continue;
    // A single key says more.
    if (std::ranges::count(space_.hotSpots(), position, &HotSpot::position) > 0) continue;
    const double top = std::clamp(space_.placeOf(position) * bandHeight() - thick / 2, 0.0, bandHeight() - thick);
    const QRectF bar = stretchOf(from, from + HotRanges::kBucket, axis, 1, top, thick);
    painter.fillRect(bar, look.of(Standing::refusing));
    if (!words) words = QPointF(std::max(0.0, bar.left()) + 4, top > bandHeight() / 2 ? top - line : bar.bottom());
  }
  if (!words) return;
  const QString text = tr("write hot spot");
  painter.setFont(look.words(11));
  const QRectF plate(*words, QSizeF(painter.fontMetrics().horizontalAdvance(text) + 8 * scale(), line));
  painter.fillRect(plate, look.panel());
  painter.setPen(look.ink());
  painter.drawText(plate, Qt::AlignCenter, text);
}

// A key that no split can part from its shard's load is a line with its name on it.
void ShardingPanel::paintHotSpots(QPainter& painter, const TimelineAxis& axis) const {
  const Look& look = Look::instance();
  painter.setFont(look.words(11));
  const QFontMetricsF metrics(painter.font());
  for (const HotSpot& spot : space_.hotSpots()) {
    const double at = space_.placeOf(spot.position) * bandHeight(), thick = 4 * scale();
    const double top = std::max(1.0, std::min(at - thick / 2, bandHeight() - thick - 1));
    const QRectF line = stretchOf(spot.stay.from, spot.stay.to, axis, 2, top, thick);
    if (line.right() < 0 || line.left() > axis.width()) continue;
    painter.fillRect(line.adjusted(0, -1, 0, 1), look.panel());
    painter.fillRect(line, look.of(Standing::refusing));
    const QString text =
        tr("key %1: %2% of the requests to %3").arg(spot.key).arg(spot.percent).arg(nameOf(spot.stay.shard));
    const double left = std::max(0.0, line.left()) + 6 * scale(), wide = metrics.horizontalAdvance(text) + 8 * scale();
    const double high = metrics.height() + 2;
    if (left + wide > line.right()) continue;
    const QRectF plate(left, top + thick + high < bandHeight() ? top + thick : top - high, wide, high);
    painter.fillRect(plate, look.panel());
    painter.setPen(look.ink());
    painter.drawText(plate, Qt::AlignCenter, text);
  }
}

Duration ShardingPanel::longestWait() const {
  Duration longest;
  for (const UserWaits::Wait& wait : waits_.all()) longest = std::max(longest, wait.mean());
  return longest;
}

// As high as the longest wait, but at least some times as high as a wait on a good day: a little more is to look
// little.
Duration ShardingPanel::highestWait() const {
  constexpr std::int64_t kTimes = 5;
  std::vector<Duration> waits;
  for (const UserWaits::Wait& wait : waits_.all())
    if (wait.count > 0) waits.push_back(wait.mean());
  if (waits.empty()) return {};
  const auto good = waits.begin() + static_cast<std::ptrdiff_t>(waits.size() / 10);
  std::nth_element(waits.begin(), good, waits.end());
  return std::max(longestWait(), *good * kTimes);
}

void ShardingPanel::paintWaits(QPainter& painter, const TimelineAxis& axis) const {
  const std::vector<UserWaits::Wait>& waits = waits_.all();
  const double highest = highestWait().seconds();
  if (highest == 0) return;
  const double high = waitsHeight(), bottom = waitsTop() + high;
  const double wide = std::max(1.0, axis.xOf(Instant::start() + UserWaits::kBucket) - axis.xOf(Instant::start()));
  for (std::size_t i = 0; i < waits.size(); ++i) {
    const double x = axis.xOf(Instant::start() + UserWaits::kBucket * static_cast<std::int64_t>(i));
    if (x + wide < 0 || x > axis.width()) continue;
    const double share = waits[i].mean().seconds() / highest;
    painter.fillRect(QRectF(x, bottom - high * share, wide, high * share), Look::instance().slow());
    if (waits[i].failed == 0) continue;
    // Failures hang from the top, as far as their share of the requests goes.
    const double failed = high * static_cast<double>(waits[i].failed) / static_cast<double>(waits[i].count);
    painter.fillRect(QRectF(x, waitsTop(), wide, std::max(2.0, failed)), Look::instance().of(Standing::refusing));
  }
}

// The colour of each shard, with the number that it has on the stage.
void ShardingPanel::paintLegend(QPainter& painter, const QRectF& area) const {
  const Look& look = Look::instance();
  constexpr std::size_t kAcross = 4;
  const QSizeF cell(area.width() / kAcross, 14 * scale());
  double bottom = area.top();
  painter.setFont(look.figures(10));
  painter.setPen(look.ink());
  for (std::size_t i = 0; i < firstShards_.size(); ++i) {
    const QRectF box(area.topLeft() + QPointF(static_cast<double>(i % kAcross) * cell.width(),
                                              static_cast<double>(i / kAcross) * cell.height()),
                     cell);
    if (box.bottom() > area.bottom()) break;
    painter.fillRect(box.adjusted(0, 2, 9 * scale() - cell.width(), -2), colorOf(firstShards_[i]));
    painter.drawText(box.adjusted(11 * scale(), 0, 0, 0), Qt::AlignVCenter, nameOf(firstShards_[i]).section(u'-', -1));
    bottom = box.bottom();
  }
  painter.setFont(look.words(10));
  painter.setPen(look.quietInk());
  for (const QString& line : {tr("solid: migrated"), tr("hatched: migrating"), tr("pale: not moved")})
    if (bottom += 13 * scale(); bottom <= area.bottom()) painter.drawText(QPointF(area.left(), bottom - scale()), line);
}

void ShardingPanel::paintGutter(QPainter& painter, const QRect& visible) {
  const Look& look = Look::instance();
  const double s = scale();
  painter.fillRect(visible, look.panel());
  const std::vector<Row> all = rows();
  if (all.size() == newShards_.size()) paintLegend(painter, QRectF(6 * s, 2, visible.width() - 10 * s, bandHeight()));
  for (const Row& row : all) {
    const QRectF where(0, row.top, visible.width() - 1, row.height);
    if (session().selectedNode() == row.shard) painter.fillRect(where, palette().color(QPalette::Highlight));
    const double size = std::min(10 * s, row.height * 0.8);
    painter.fillRect(QRectF(6 * s, where.center().y() - size / 2, 9 * s, size), colorOf(row.shard));
    if (row.height < kNameLeast) continue;
    painter.setFont(look.figures(std::min(11.0, row.height / s)));
    painter.setPen(look.ink());
    painter.drawText(where.adjusted(19 * s, 0, 0, 0), Qt::AlignVCenter | Qt::TextDontClip, nameOf(row.shard));
  }
  const bool hasFailed = std::ranges::any_of(waits_.all(), [](const UserWaits::Wait& wait) { return wait.failed > 0; });
  const QString longest = qt(to_text(longestWait()));
  painter.setPen(look.quietInk());
  painter.setFont(look.words(10));
  painter.drawText(
      QRectF(6 * s, waitsTop(), visible.width(), waitsHeight()), Qt::AlignVCenter | Qt::TextDontClip,
      session().isCovered()
          ? tr("latency and\nerrors (red)")
          : (hasFailed ? tr("errors (red), latency\nup to %1") : tr("mean latency,\nup to %1")).arg(longest));
}

TimeView::Hit ShardingPanel::hitAt(const QPointF& at) {
  const auto share = [&](NodeId shard, Instant time) {
    return tr("%1: %2").arg(nameOf(shard), shareText(shard, time));
  };
  for (const Row& row : rows())
    if ((row.isNew || at.x() < 0) && row.top <= at.y() && at.y() < row.top + row.height)
      return {{}, row.shard, share(row.shard, at.x() < 0 ? session().time() : axis().timeAt(at.x()))};
  if (at.x() < 0) return {};
  const Instant time = axis().timeAt(at.x());
  if (at.y() < bandHeight()) return hitInBand(at.y() / bandHeight(), time);
  const auto place = static_cast<std::size_t>(time.since_start() / UserWaits::kBucket);
  if (at.y() < waitsTop() || place >= waits_.all().size()) return {};
  const UserWaits::Wait& wait = waits_.all()[place];
  return {
      {},
      {},
      tr("%1 requests took %2 on average, %3 failed").arg(wait.count).arg(qt(to_text(wait.mean()))).arg(wait.failed)};
}

TimeView::Hit ShardingPanel::hitInBand(double place, Instant time) const {
  const KeyStrip* strip = space_.stripAt(place);
  if (strip == nullptr) return {};
  for (const KeyStay& stay : strip->moving)
    if (stay.from <= time && time < stay.to)
      return {stay.event, stay.shard, tr("migrating to %1").arg(nameOf(stay.shard))};
  for (const KeyStay& stay : strip->owned)
    if (stay.from <= time && time < stay.to)
      return {stay.event, stay.shard, tr("%1 since %2").arg(nameOf(stay.shard), timeText(stay.from))};
  return {};
}

QString ShardingPanel::textEquivalent() const {
  const Instant now = session().time();
  QString said;
  for (const NodeId shard : space_.shards()) said += tr("%1 has %2\n").arg(nameOf(shard), shareText(shard, now));
  for (const auto& [giver, taker] : space_.movesAt(now))
    said += tr("%1 migrates data to %2\n").arg(nameOf(giver), nameOf(taker));
  for (const HotSpot& spot : space_.hotSpots())
    if (spot.stay.from <= now && now < spot.stay.to)
      said +=
          tr("%1% of the requests to %2 are for key %3\n").arg(spot.percent).arg(nameOf(spot.stay.shard)).arg(spot.key);
  return said;
}

}  // namespace orrery::gui
