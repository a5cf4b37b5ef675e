// What a view shows in place of its content: a heading, and what to do next.
#pragma once

#include <QPainter>

#include "views/common/look.h"

namespace orrery::gui {

inline void paintEmptyState(QPainter& painter, const QRect& area, const QString& heading, const QString& advice) {
  const Look& look = Look::instance();
  painter.setFont(look.heading(17));
  painter.setPen(look.ink());
  painter.drawText(area.adjusted(0, 0, 0, -area.height() / 2 - 3), Qt::AlignHCenter | Qt::AlignBottom, heading);
  painter.setFont(look.words(14));
  painter.setPen(look.quietInk());
  painter.drawText(area.adjusted(40, area.height() / 2 + 3, -40, 0), Qt::AlignHCenter | Qt::TextWordWrap, advice);
}

}  // namespace orrery::gui
