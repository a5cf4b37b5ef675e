#include "views/common/glyphs.h"

#include <cmath>

#include "view/theme.h"

namespace orrery::gui {

QColor colorOf(MessageLook message) {
  const Look& look = Look::instance();
  switch (message) {
    case MessageLook::vote:
    case MessageLook::vote_reply: return look.of(Tone::in_charge);
    case MessageLook::keep_alive: return look.isDark() ? QColor("#5A636F") : QColor("#B4BAC3");
    case MessageLook::reply: return look.quietInk();
    case MessageLook::request:
    case MessageLook::bulk: return look.of(Tone::serving);
  }
  return look.ink();
}

void drawDiamond(QPainter& painter, const QPointF& at, double size) {
  QPolygonF diamond;
  diamond << at + QPointF(0, -size) << at + QPointF(size, 0) << at + QPointF(0, size) << at + QPointF(-size, 0);
  painter.drawPolygon(diamond);
}

void drawCross(QPainter& painter, const QPointF& at, double size) {
  painter.drawLine(at + QPointF(-size, -size), at + QPointF(size, size));
  painter.drawLine(at + QPointF(-size, size), at + QPointF(size, -size));
}

void drawHead(QPainter& painter, MessageLook message, const QPointF& from, const QPointF& tip, double size) {
  const QPointF way = tip - from;
  const double length = std::sqrt(way.x() * way.x() + way.y() * way.y());
  if (length < 0.5) return;
  const QPointF along = way / length;
  const QPointF across(-along.y(), along.x());
  const Look& look = Look::instance();
  const bool isHollow = message == MessageLook::reply || message == MessageLook::vote_reply;
  painter.setPen(QPen(colorOf(message), 1.2));
  painter.setBrush(isHollow ? look.panel() : colorOf(message));
  if (message == MessageLook::vote || message == MessageLook::vote_reply) {
    drawDiamond(painter, tip - along * size, size * 0.8);
    return;
  }
  const double long_ = message == MessageLook::keep_alive ? size * 0.7 : size * 1.3;
  QPolygonF head;
  head << tip << tip - along * long_ + across * long_ * 0.45 << tip - along * long_ - across * long_ * 0.45;
  painter.drawPolygon(head);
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
