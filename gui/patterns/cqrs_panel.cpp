#include "patterns/cqrs_panel.h"

#include <algorithm>

#include <QPainter>
#include <QPainterPath>

#include "models/qt_text.h"
#include "patterns/cqrs/cqrs_events.h"
#include "patterns/registry.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

// In pixels at scale 1: a store with its views from its top down, then the bars of reads. On a small screen there is
// room for both.
constexpr double kCurvesTop = 22, kCurvesHeight = 78, kStoreHeight = 112;
constexpr double kReadsTop = 18, kReadsHeight = 42, kReadsRow = 64;
constexpr double kLine = 2.2, kViewLine = 1.3;

std::int64_t behind(const FollowedStore& store, const ChangeCurve& view, std::size_t part) {
  return std::max<std::int64_t>(0, store.written.counts[part] - view.counts[part]);
}

}  // namespace

bool CqrsPanel::isOffered(const RunSession& session) {
  const auto& nodes = session.file().info().nodes;
  return std::any_of(nodes.begin(), nodes.end(), [](const RunInfo::NodeInfo& node) {
    const NodeKind* kind = find_node_kind(node.kind);
    return kind != nullptr && std::any_of(kind->fields.begin(), kind->fields.end(),
                                          [](const Field& field) { return field.name == cqrs::kBehind.name; });
  });
}

CqrsPanel::CqrsPanel(RunSession& session, QWidget* parent)
    : TimeView(session, tr("Projection lag"), parent), history_(session.file()) {
  readInPieces([this](std::size_t events) { return history_.readOn(events); });
}

int CqrsPanel::contentHeight() const {
  return static_cast<int>((kStoreHeight * static_cast<double>(history_.stores().size()) + kReadsRow) * scale());
}

double CqrsPanel::Frame::y(std::int64_t distance) const {
  return top + height * static_cast<double>(distance) / static_cast<double>(most);
}

// The longest distance in the stretch that is shown reaches the foot.
CqrsPanel::Frame CqrsPanel::frameOf(std::size_t row, const TimelineAxis& axis) const {
  const FollowedStore& store = history_.stores()[row];
  Frame frame{(kStoreHeight * static_cast<double>(row) + kCurvesTop) * scale(), kCurvesHeight * scale()};
  const std::size_t to = history_.bucketOf(axis.span().to());
  for (const ChangeCurve& view : store.shown)
    for (std::size_t part = history_.bucketOf(axis.span().from); part <= to; ++part)
      frame.most = std::max(frame.most, behind(store, view, part));
  return frame;
}

void CqrsPanel::paintStore(QPainter& painter, const TimelineAxis& axis, std::size_t row) const {
  const FollowedStore& store = history_.stores()[row];
  const Look& look = Look::instance();
  const Frame frame = frameOf(row, axis);
  const std::size_t from = history_.bucketOf(axis.span().from);
  const std::size_t to = std::min(history_.bucketOf(axis.span().to()), history_.bucketOf(session().reached()));
  const auto x = [&](std::size_t part) {
    return axis.xOf(Instant::at(history_.bucket() * static_cast<std::int64_t>(part)));
  };
  painter.save();
  painter.setRenderHint(QPainter::Antialiasing);
  for (std::size_t i = 0; i < store.shown.size(); ++i) {
    QPainterPath path(QPointF(x(from), frame.y(behind(store, store.shown[i], from))));
    for (std::size_t part = from + 1; part <= to; ++part)
      path.lineTo(x(part), frame.y(behind(store, store.shown[i], part)));
    QPainterPath distance = path;
    distance.lineTo(x(to), frame.top);
    distance.lineTo(x(from), frame.top);
    QColor fill = look.of(Standing::undecided);
    fill.setAlphaF(0.25f);
    painter.fillPath(distance, fill);
    painter.setPen(QPen(look.ofTerm(static_cast<std::int64_t>(i) + 1), kViewLine * scale()));
    painter.drawPath(path);
  }
  painter.setPen(QPen(look.ink(), kLine * scale()));
  painter.drawLine(QPointF(x(from), frame.top), QPointF(x(to), frame.top));
  painter.setPen(look.hairline());
  painter.drawLine(QPointF(0, frame.top + frame.height), QPointF(axis.width(), frame.top + frame.height));
  painter.restore();
}

void CqrsPanel::paintReads(QPainter& painter, const TimelineAxis& axis, double top) const {
  const Look& look = Look::instance();
  const double s = scale(), high = kReadsHeight * s;
  const auto& reads = history_.reads();
  const double wide = axis.xOf(Instant::at(history_.bucket())) - axis.xOf(Instant::start());
  const auto group = static_cast<std::size_t>(std::max(1.0, 3 * s / std::max(wide, 1e-6)));
  painter.save();
  for (std::size_t part = history_.bucketOf(axis.span().from) / group * group; part < reads.size(); part += group) {
    ReadCounts sum;
    for (std::size_t i = part; i < std::min(reads.size(), part + group); ++i) {
      sum.recent += reads[i].recent;
      sum.old += reads[i].old;
      sum.misses_own += reads[i].misses_own;
    }
    const double all = sum.recent + sum.old + sum.misses_own;
    if (all == 0) continue;
    const double x = axis.xOf(Instant::at(history_.bucket() * static_cast<std::int64_t>(part)));
    if (x > axis.width()) break;
    double y = top + high;
    const auto bar = [&](std::uint32_t count, const QBrush& brush) {
      const double tall = high * count / all;
      painter.fillRect(QRectF(x, y - tall, std::max(1.0, wide * static_cast<double>(group) + 0.5), tall), brush);
      y -= tall;
    };
    bar(sum.misses_own, look.of(Standing::refusing));
    bar(sum.old, look.of(Standing::undecided));
    bar(sum.recent, look.of(Standing::serving));
  }
  painter.restore();
}

void CqrsPanel::paintContent(QPainter& painter, const TimelineAxis& axis, const QRect& visible) {
  for (std::size_t row = 0; row < history_.stores().size(); ++row) paintStore(painter, axis, row);
  paintReads(painter, axis, (kStoreHeight * static_cast<double>(history_.stores().size()) + kReadsTop) * scale());
  if (!history_.stores().empty()) return;
  painter.setPen(Look::instance().quietInk());
  painter.setFont(Look::instance().words(13));
  painter.drawText(QRectF(visible), Qt::AlignCenter, tr("No writes yet"));
}

QString CqrsPanel::momentOf(const FollowedStore& store, Instant time) const {
  const std::size_t part = history_.bucketOf(time);
  const std::int64_t written = store.written.counts[part];
  QString text = tr("changes written by %1: %2").arg(qt(session().file().node_name(store.written.node))).arg(written);
  for (const ChangeCurve& view : store.shown) {
    const std::int64_t distance = behind(store, view, part);
    text += tr("; %1 ").arg(qt(session().file().node_name(view.node))) +
            (distance > 0 ? tr("lags by %1").arg(distance) : tr("is up to date"));
  }
  return text;
}

QString CqrsPanel::momentOfReads(Instant time) const {
  const std::size_t part = history_.bucketOf(time);
  ReadCounts sum;
  // A tenth of a second at least, or there is little to count.
  const auto around = static_cast<std::size_t>(Duration::milliseconds(50) / history_.bucket());
  for (std::size_t i = part - std::min(part, around); i < std::min(history_.reads().size(), part + around + 1); ++i) {
    sum.recent += history_.reads()[i].recent;
    sum.old += history_.reads()[i].old;
    sum.misses_own += history_.reads()[i].misses_own;
  }
  const std::uint32_t all = sum.recent + sum.old + sum.misses_own;
  if (all == 0) return tr("no reads");
  return tr("%1 reads: %2 stale, %3 missed the client's own write")
      .arg(all)
      .arg(sum.old + sum.misses_own)
      .arg(sum.misses_own);
}

void CqrsPanel::paintMoment(QPainter& painter, const TimelineAxis& axis, const QRect&) {
  const Look& look = Look::instance();
  const double s = scale();
  painter.setFont(look.words(11));
  const auto say = [&](const QString& text, double top) {
    const double width = painter.fontMetrics().horizontalAdvance(text) + 10 * s;
    double x = besidePlayhead(axis, width);
    if (x < 0) x = std::max(0.0, axis.width() - width);
    const QRectF where(x, top, width, 17 * s);
    painter.fillRect(where, look.panel());
    painter.setPen(look.ink());
    painter.drawText(where, Qt::AlignCenter, text);
  };
  for (std::size_t row = 0; row < history_.stores().size(); ++row)
    say(momentOf(history_.stores()[row], session().time()), (kStoreHeight * static_cast<double>(row) + 2) * s);
  say(momentOfReads(session().time()), kStoreHeight * static_cast<double>(history_.stores().size()) * s);
}

void CqrsPanel::paintGutter(QPainter& painter, const QRect& visible) {
  const Look& look = Look::instance();
  const double s = scale();
  painter.fillRect(visible, look.panel());
  const auto entry = [&](double& y, const QPen& pen, const QString& text) {
    painter.setPen(pen);
    painter.drawLine(QPointF(10 * s, y + 7 * s), QPointF(30 * s, y + 7 * s));
    painter.setPen(look.ink());
    painter.drawText(QRectF(36 * s, y, visible.width() - 38 * s, 15 * s), Qt::AlignVCenter | Qt::AlignLeft, text);
    y += 16 * s;
  };
  painter.setFont(look.words(11));
  for (std::size_t row = 0; row < history_.stores().size(); ++row) {
    const FollowedStore& store = history_.stores()[row];
    // The store's line is the top of the curves, and its name stands beside it.
    double y = (kStoreHeight * static_cast<double>(row) + kCurvesTop - 7) * s;
    entry(y, QPen(look.ink(), kLine * s), qt(session().file().node_name(store.written.node)));
    constexpr std::size_t kNamed = 3;  // of the views there is room for
    for (std::size_t i = 0; i < std::min(kNamed, store.shown.size()); ++i)
      entry(y, QPen(look.ofTerm(static_cast<std::int64_t>(i) + 1), kLine * s),
            qt(session().file().node_name(store.shown[i].node)));
    if (store.shown.size() > kNamed) {
      painter.setPen(look.quietInk());
      painter.drawText(QRectF(36 * s, y, visible.width() - 38 * s, 15 * s), Qt::AlignVCenter | Qt::AlignLeft,
                       tr("and %1 more").arg(store.shown.size() - kNamed));
    }
    const Frame frame = frameOf(row, axis());
    painter.setPen(look.quietInk());
    painter.setFont(look.words(9.5));
    painter.drawText(QRectF(0, frame.top + frame.height - 7 * s, visible.width() - 6 * s, 14 * s),
                     Qt::AlignVCenter | Qt::AlignRight, tr("lag %1").arg(frame.most));
    painter.setFont(look.words(11));
  }
  double y = (kStoreHeight * static_cast<double>(history_.stores().size()) + kReadsTop) * s;
  const std::pair<QString, Standing> key[] = {{tr("fresh read"), Standing::serving},
                                              {tr("stale read"), Standing::undecided},
                                              {tr("own write missed"), Standing::refusing}};
  painter.setFont(look.words(9.5));
  for (const auto& [text, standing] : key) {
    painter.fillRect(QRectF(10 * s, y + 2 * s, 9 * s, 9 * s), look.of(standing));
    painter.setPen(look.quietInk());
    painter.drawText(QRectF(24 * s, y, visible.width() - 26 * s, 13 * s), Qt::AlignVCenter | Qt::AlignLeft, text);
    y += 14 * s;
  }
}

TimeView::Hit CqrsPanel::hitAt(const QPointF& at) {
  const auto row = static_cast<std::size_t>(std::max(0.0, at.y()) / (kStoreHeight * scale()));
  const Instant time = axis().timeAt(std::max(0.0, at.x()));
  if (row >= history_.stores().size()) return {{}, {}, momentOfReads(time)};
  const FollowedStore& store = history_.stores()[row];
  return {{}, store.written.node, momentOf(store, time)};
}

QString CqrsPanel::textEquivalent() const {
  QString said;
  for (const FollowedStore& store : history_.stores()) said += momentOf(store, session().time()) + "\n";
  return said + momentOfReads(session().time()) + "\n";
}

}  // namespace orrery::gui
