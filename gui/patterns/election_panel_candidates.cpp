// The election panel's rows for the candidates of lease, Bully and ring elections.
#include <algorithm>

#include <QPainter>

#include "models/qt_text.h"
#include "patterns/candidate_marks.h"
#include "patterns/election_panel.h"
#include "views/common/look.h"

namespace orrery::gui {

const Contest* ElectionPanel::contestOf(NodeId node) const {
  for (const Contest& contest : candidacies_.contests())
    if (std::binary_search(contest.nodes.begin(), contest.nodes.end(), node)) return &contest;
  return nullptr;
}

// Of several elections it shows the selected node's, or else one with split brain.
void ElectionPanel::showStatus() {
  const std::vector<Contest>& contests = candidacies_.contests();
  status_->setVisible(!contests.empty());
  if (contests.empty()) return;
  const Instant now = session().time();
  const auto isSplit = [&](const Contest& one) { return candidacies_.leadersAt(one, now).size() > 1; };
  const Contest* shown = contestOf(session().selectedNode().value_or(kNoNode));
  if (shown == nullptr) {
    const auto split = std::find_if(contests.begin(), contests.end(), isSplit);
    shown = split != contests.end() ? &*split : &contests.front();
  }
  status_->tell(candidacies_.leadersText(*shown, now), candidacies_.queueText(*shown, now), isSplit(*shown));
  const int high = status_->sizeHint().height();
  if (viewportMargins().top() != high) setViewportMargins(0, high, 0, 0);
  status_->setGeometry(0, 0, viewport()->width(), high);
}

void ElectionPanel::resizeEvent(QResizeEvent* event) {
  TimeView::resizeEvent(event);
  status_->setGeometry(0, 0, viewport()->width(), viewportMargins().top());
}

bool ElectionPanel::namesNode(const RibbonPiece& knownLeader) const {
  return static_cast<std::uint64_t>(knownLeader.value) < session().file().info().nodes.size();
}

QString ElectionPanel::knownLeaderText(const RibbonPiece& piece) const {
  if (!namesNode(piece)) return tr("knows no leader");
  return tr("leader: %1").arg(qt(session().file().node_name(NodeId{static_cast<std::uint32_t>(piece.value)})));
}

QString ElectionPanel::candidateText(NodeId node, Instant time) const {
  QString text = candidacies_.roleText(node, time);
  if (const QString lease = candidacies_.leaseText(node, time); !lease.isEmpty()) text += tr("; lease %1").arg(lease);
  if (const RibbonPiece* known = pieceAt(candidacies_.knownLeaders().of(node), time))
    text += QStringLiteral("; ") + knownLeaderText(*known);
  return text;
}

void ElectionPanel::paintCandidate(QPainter& painter, const TimelineAxis& axis, const Contest& contest, NodeId node,
                                   double top) const {
  const double s = scale();
  const TimeSpan& span = axis.span();
  for (const RibbonPiece& piece : piecesBetween(candidacies_.knownLeaders().of(node), span.from, span.to()))
    if (namesNode(piece)) {
      QColor pale = Look::instance().ofOwner(piece.value);
      pale.setAlphaF(0.3F);
      painter.fillRect(termArea(piece, axis, top), pale);
    }
  const QRectF strip = stretchOf(span.from, span.to(), axis, 0, top + ribbonHeight() - 15 * s, 14 * s);
  for (const CandidateLease* lease : candidacies_.leasesOf(node)) drawLease(painter, *lease, axis, strip);
  for (const Contest::Overlap& split : contest.splitBrains)
    for (const RibbonPiece& piece :
         piecesBetween(roles_.of(node), std::max(split.from, span.from), std::min(split.to, span.to()))) {
      const Instant from = std::max({split.from, piece.from, span.from}),
                    to = std::min({split.to, piece.to, span.to()});
      if (piece.standing == Standing::in_charge && from < to)
        drawSplitBrain(painter, stretchOf(from, to, axis, 1, top + 1.5 * s, ribbonHeight() - 3 * s));
    }
}

// Below a candidate's name: its place in the queue and what is left of its lease.
void ElectionPanel::paintGutterMoment(QPainter& painter, const QRect& visible) {
  const Look& look = Look::instance();
  const double s = scale();
  const Instant now = session().time();
  const Contest* queued = nullptr;
  std::vector<NodeId> queue;
  for (auto [row, end] = rowsIn(visible); row < end; ++row) {
    const NodeId node = nodes_[row];
    const Contest* contest = contestOf(node);
    if (contest == nullptr) break;
    if (std::exchange(queued, contest) != contest) queue = candidacies_.queueAt(*contest, now);
    const QString lease = candidacies_.leaseText(node, now);
    if (lease.isEmpty()) continue;
    const QRectF line(3 * s, static_cast<double>(row + 1) * ribbonHeight() - 16 * s, visible.width() - 7 * s, 14 * s);
    double share = 0;
    if (const LeaseRenewal* renewal = candidacies_.renewalAt(node, now); renewal != nullptr && now < renewal->expires)
      share = static_cast<double>((renewal->expires - now).nanoseconds()) /
              static_cast<double>((renewal->expires - renewal->time).nanoseconds());
    drawLeaseGauge(painter, line.adjusted(27 * s, 0, 0, 0), share, lease);
    const auto place = std::find(queue.begin(), queue.end(), node);
    if (place == queue.end()) continue;
    painter.setPen(look.ink());
    painter.drawText(line.adjusted(0, 0, 25 * s - line.width(), 0), Qt::AlignVCenter | Qt::AlignRight,
                     QStringLiteral("#%1").arg(place - queue.begin() + 1));
  }
}

}  // namespace orrery::gui
