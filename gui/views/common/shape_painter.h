// The Qt renderer of picture::Shape, shared by the stage's diagrams and the panels.
#pragma once

#include <functional>
#include <span>

#include <QColor>
#include <QPainter>

#include "view/picture.h"

namespace orrery::gui {

// Transparent for Ink::none.
QColor colourOf(picture::Colour colour);
// With enough contrast for text.
QColor textColourOf(picture::Ink ink);

struct ShapeMapping {
  std::function<QPointF(picture::Point)> toPixels;
  double scale = 1;     // of sizes, stroke widths and text; in a lane, Look::scale()
  QRectF visible = {};  // cells are culled and their text is fitted to it; null: everything is visible
  Instant time = {};    // positions the shapes that have a Motion
};

// A diagram's point (0, 0) is at `origin`.
ShapeMapping uniformMapping(QPointF origin, double scale, Instant time = {});
// The diagram is centred in the area, as large as fits.
ShapeMapping fittedMapping(const picture::Diagram& diagram, const QRectF& area, Instant time = {});

// Unhinted, so that its widths are those of view/text_metrics.h.
QFont shapeFont(double pixels, bool isBold);
// Condensed if the text is wider than the layout expects. Inter 4, for example, has a wider % than Inter 3.
QFont fittedFont(QFont font, const QString& text);

// Preserves the painter's state. A cell is at least one pixel wide and high. Text in the default ink on a strong fill
// is drawn in whichever of black and white is readable.
void paintShapes(QPainter& painter, std::span<const picture::Shape> shapes, const ShapeMapping& mapping);

// The topmost shape at the position that has a tip, an event or a subject, or null. A small shape is hit from a few
// pixels away.
const picture::Shape* shapeAt(std::span<const picture::Shape> shapes, const ShapeMapping& mapping, QPointF pixels);

// In pixels, without the stroke.
QRectF boundsOf(const picture::Shape& shape, const ShapeMapping& mapping);

}  // namespace orrery::gui
