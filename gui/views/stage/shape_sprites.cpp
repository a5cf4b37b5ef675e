#include "views/stage/shape_sprites.h"

#include "views/common/look.h"

namespace orrery::gui {

const QImage& ShapeSprites::spriteOf(const picture::Shape& shape, double scale, double pixelRatio) {
  constexpr qsizetype kBytesMax = 64'000'000, kEntryBytes = 400;
  const picture::Point first = shape.points.front(), last = shape.points.back();
  std::string key;
  const auto add = [&key](auto... values) {
    const float numbers[] = {static_cast<float>(values)...};
    key.append(reinterpret_cast<const char*>(numbers), sizeof numbers);
  };
  add(Look::instance().isDark(), scale, pixelRatio, last.x - first.x, last.y - first.y, shape.form, shape.size,
      shape.symbol, shape.stroke_width, shape.is_dashed, shape.is_hatched, shape.text_size, shape.is_bold, shape.align);
  for (const picture::Colour& colour : {shape.fill, shape.stroke, shape.text_colour})
    add(colour.ink, colour.index, colour.opacity);
  key += shape.text;
  if (bytes_ > kBytesMax) *this = {};
  QImage& sprite = sprites_[key];
  if (!sprite.isNull()) return sprite;

  picture::Shape still = shape;
  still.motion.reset();
  const QPointF origin = -QPointF(first.x, first.y) * scale;
  const QRect area = boundsOf(still, uniformMapping(origin, scale)).toAlignedRect() +
                     (QMargins() + qRound(shape.stroke_width * scale + 1));
  sprite = QImage(area.size() * pixelRatio, QImage::Format_ARGB32_Premultiplied);
  sprite.setDevicePixelRatio(pixelRatio);
  sprite.setOffset(area.topLeft());
  sprite.fill(Qt::transparent);
  bytes_ += sprite.sizeInBytes() + kEntryBytes;
  QPainter painter(&sprite);
  paintShapes(painter, {&still, 1}, uniformMapping(origin - area.topLeft(), scale));
  return sprite;
}

void ShapeSprites::paint(QPainter& painter, std::span<const picture::Shape> shapes, const ShapeMapping& mapping) {
  constexpr double kSpriteSizeMax = 500;  // pixels, width plus height
  const double pixelRatio = painter.device()->devicePixelRatioF();
  const QRectF near = mapping.visible + (QMarginsF() + kSpriteSizeMax * std::max(1.0, mapping.scale));
  for (const picture::Shape& shape : shapes) {
    const auto moved = shape.motion ? offset_at(*shape.motion, mapping.time) : picture::Point{};
    if (!moved || shape.points.empty()) continue;
    const QPointF first = mapping.toPixels(shape.points.front()),
                  at = first + QPointF(moved->x, moved->y) * mapping.scale;
    if (shape.form == picture::Form::series || shape.form == picture::Form::arc ||
        (mapping.toPixels(shape.points.back()) - first).manhattanLength() > kSpriteSizeMax) {
      paintShapes(painter, {&shape, 1}, mapping);
    } else if (near.contains(at)) {
      const QImage& sprite = spriteOf(shape, mapping.scale, pixelRatio);
      painter.drawImage(at.toPoint() + sprite.offset(), sprite);
    }
  }
}

}  // namespace orrery::gui
