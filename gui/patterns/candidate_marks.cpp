#include "patterns/candidate_marks.h"

#include <algorithm>

#include <QPainter>
#include <QVBoxLayout>

#include "views/common/elided_label.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

QColor leaseFill() {
  QColor fill = Look::instance().of(Tone::serving);
  fill.setAlphaF(0.3F);
  return fill;
}

}  // namespace

void drawLease(QPainter& painter, const CandidateLease& lease, const TimelineAxis& axis, const QRectF& strip) {
  const Instant first = axis.timeAt(std::max(0.0, strip.left())),
                last = std::min(lease.ended, axis.timeAt(strip.right()));
  QPolygonF outline;
  for (std::size_t i = 0; i < lease.renewals.size(); ++i) {
    const LeaseRenewal& renewal = lease.renewals[i];
    const Instant replaced = i + 1 < lease.renewals.size() ? lease.renewals[i + 1].time : last;
    const Instant from = std::max(first, renewal.time), to = std::min({replaced, renewal.expires, last});
    if (to <= from) continue;
    const auto pointAt = [&](Instant time) {
      const double share = static_cast<double>((renewal.expires - time).nanoseconds()) /
                           static_cast<double>((renewal.expires - renewal.time).nanoseconds());
      return QPointF(axis.xOf(time), strip.bottom() - share * strip.height());
    };
    outline << QPointF(axis.xOf(from), outline.isEmpty() ? strip.bottom() : outline.last().y()) << pointAt(from)
            << pointAt(to);
  }
  if (outline.isEmpty()) return;
  outline << QPointF(outline.last().x(), strip.bottom());
  painter.setPen(Qt::NoPen);
  painter.setBrush(leaseFill());
  painter.drawPolygon(outline);
  painter.setPen(QPen(Look::instance().of(Tone::serving), 1));
  painter.drawPolyline(outline);
}

void drawLeaseGauge(QPainter& painter, const QRectF& where, double share, const QString& text) {
  const Look& look = Look::instance();
  painter.setPen(QPen(look.quietInk(), 0.5));
  painter.setBrush(look.panel());
  painter.drawRect(where);
  painter.fillRect(QRectF(where.topLeft(), QSizeF(share * where.width(), where.height())), leaseFill());
  painter.setFont(look.figures(10));
  painter.setPen(share > 0 ? look.ink() : look.of(Tone::failing));
  painter.drawText(where, Qt::AlignCenter, text);
}

void drawSplitBrain(QPainter& painter, const QRectF& where) {
  QColor colour = Look::instance().of(Standing::refusing);
  painter.setPen(QPen(colour, 2.5 * Look::instance().scale()));
  colour.setAlphaF(0.25F);
  painter.setBrush(colour);
  painter.drawRect(where);
}

ElectionStatus::ElectionStatus(QWidget* parent)
    : QWidget(parent), leaders_(new ElidedLabel(this)), queue_(new ElidedLabel(this)) {
  setAutoFillBackground(true);
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(10, 2, 10, 2);
  column->setSpacing(0);
  column->addWidget(leaders_);
  column->addWidget(queue_);
}

void ElectionStatus::tell(const QString& leaders, const QString& queue, bool isSplit) {
  const Look& look = Look::instance();
  QFont font = look.words(12);
  queue_->setFont(font);
  queue_->setText(queue);
  queue_->setVisible(!queue.isEmpty());
  font.setWeight(QFont::DemiBold);
  leaders_->setFont(font);
  leaders_->setText(leaders);
  QPalette colours = palette();
  colours.setColor(QPalette::Window, isSplit ? look.of(Standing::refusing).darker(125) : look.panel());
  colours.setColor(QPalette::WindowText, isSplit ? QColor(Qt::white) : look.ink());
  setPalette(colours);
}

}  // namespace orrery::gui
