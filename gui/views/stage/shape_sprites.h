// Paints thousands of similar shapes by copying one image of each, which is much faster than antialiasing them all.
#pragma once

#include <string>
#include <unordered_map>

#include <QImage>

#include "views/common/shape_painter.h"

namespace orrery::gui {

class ShapeSprites {
 public:
  // Like paintShapes(), at whole pixels. The mapping is uniform, and has its `visible` area.
  void paint(QPainter& painter, std::span<const picture::Shape> shapes, const ShapeMapping& mapping);

 private:
  // Its offset is from the shape's first point.
  const QImage& spriteOf(const picture::Shape& shape, double scale, double pixelRatio);

  std::unordered_map<std::string, QImage> sprites_;  // by appearance
  qsizetype bytes_ = 0;
};

}  // namespace orrery::gui
