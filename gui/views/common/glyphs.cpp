#include "views/common/glyphs.h"

#include <cmath>

#include "view/theme.h"

namespace orrery::gui {

void drawDiamond(QPainter& painter, const QPointF& at, double size) {
  QPolygonF diamond;
  diamond << at + QPointF(0, -size) << at + QPointF(size, 0) << at + QPointF(0, size) << at + QPointF(-size, 0);
  painter.drawPolygon(diamond);
}

void drawCross(QPainter& painter, const QPointF& at, double size) {
  painter.drawLine(at + QPointF(-size, -size), at + QPointF(size, size));
  painter.drawLine(at + QPointF(-size, size), at + QPointF(size, -size));
}

void drawOutage(QPainter& painter, const QRectF& where, view::Outage::Kind kind) {
  const Look& look = Look::instance();
  painter.save();
  painter.setRenderHint(QPainter::Antialiasing, false);
  painter.fillRect(where, look.panel());
  if (kind == view::Outage::Kind::paused) {
    painter.fillRect(where, QBrush(look.quietInk(), Qt::FDiagPattern));
  } else {
    painter.setPen(QPen(look.quietInk(), 1, Qt::DotLine));
    painter.drawLine(QPointF(where.left(), where.center().y()), QPointF(where.right(), where.center().y()));
  }
  painter.restore();
}

QColor bandInk(double share) {
  const Look& look = Look::instance();
  // The tone that is made for text on light is dark, too, on a dark panel.
  QColor ink = look.isDark() ? look.of(Standing::serving) : look.of(Tone::serving);
  ink.setAlphaF(static_cast<float>(0.3 + 0.42 * share));
  return ink;
}

QColor inkOn(const QColor& fill) { return picture::text_on(fill.rgb()); }

}  // namespace orrery::gui
