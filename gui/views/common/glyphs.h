// The shapes that stand for messages and states in pictures along the time axis; every colour has a shape of its own.
#pragma once

#include <QPainter>

#include "base/core/message.h"
#include "view/ribbon.h"
#include "views/common/look.h"

namespace orrery::gui {

// The head of a message at its arrival, and the pen of its line.
// Where a message was lost.
void drawCross(QPainter& painter, const QPointF& at, double size);
void drawDiamond(QPainter& painter, const QPointF& at, double size);

void drawOutage(QPainter& painter, const QRectF& where, view::Outage::Kind kind);

// Of a band that gathers what is too dense to be drawn one by one, on a panel; `share` from 0 to 1 of the densest. Seen
// in the last row: 3 to 1 against the panel where it is densest, half as much where there is least.
QColor bandInk(double share);

// Ink that can be read on it.
QColor inkOn(const QColor& fill);

}  // namespace orrery::gui
