#include "views/common/shape_painter.h"

#include <algorithm>

#include <QPainterPath>
#include <QPainterPathStroker>

#include "models/qt_text.h"
#include "view/text_metrics.h"
#include "view/theme.h"
#include "views/common/glyphs.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

using picture::Form;
using picture::Ink;
using picture::Shape;

constexpr double kShapeReach = 3;     // pixels around a shape that count as a hit
constexpr double kCellPadding = 3;    // on each side of a cell's text, at scale 1
constexpr double kCellOverhang = 64;  // pixels of a cell that are kept beyond the visible area

QColor withOpacity(picture::Rgb rgb, picture::Colour colour) {
  QColor made(rgb);
  made.setAlphaF(colour.ink == Ink::none ? 0 : static_cast<float>(std::clamp(colour.opacity, 0.0, 1.0)));
  return made;
}

// A shape with its points in pixels.
class PlacedShape {
 public:
  PlacedShape(const Shape& shape, const ShapeMapping& mapping) : shape_(shape), mapping_(mapping) {
    const auto offset = shape.motion ? offset_at(*shape.motion, mapping.time) : picture::Point{};
    if (!offset) return;
    const picture::Point by = *offset;
    points_.reserve(static_cast<qsizetype>(shape.points.size()));
    for (const picture::Point& point : shape.points) points_ << mapping.toPixels({point.x + by.x, point.y + by.y});
  }

  void paint(QPainter& painter) const {
    if (points_.isEmpty()) return;
    switch (shape_.form) {
      case Form::cell: return paintCell(painter);
      case Form::series: return paintSeries(painter);
      case Form::arc: return painter.strokePath(outline(), pen());
      case Form::marker: return paintMarker(painter);
      case Form::label: return paintText(painter, {points_.front(), QSizeF(0, 0)}, qt(shape_.text));
    }
  }

  QRectF bounds() const {
    if (points_.isEmpty()) return {};
    switch (shape_.form) {
      case Form::cell: return cell();
      case Form::series: return points_.boundingRect();
      case Form::arc: return outline().boundingRect();
      case Form::marker: return square();
      case Form::label: break;
    }
    const QSizeF size = QFontMetricsF(font()).size(0, qt(shape_.text));
    const double before = shape_.align == picture::Align::left ? 0 : shape_.align == picture::Align::right ? 1 : 0.5;
    return {points_.front() - QPointF(size.width() * before, size.height() / 2), size};
  }

  bool contains(QPointF pixels, double reach) const {
    if (points_.isEmpty()) return false;
    if (shape_.form != Form::series && shape_.form != Form::arc)
      return bounds().adjusted(-reach, -reach, reach, reach).contains(pixels);
    if (isArea() && outline().contains(pixels)) return true;
    QPainterPathStroker stroker(QPen(Qt::black, strokeWidth() + 2 * reach, Qt::SolidLine, Qt::FlatCap));
    return stroker.createStroke(outline()).contains(pixels);
  }

 private:
  double size() const { return shape_.size * mapping_.scale; }
  double strokeWidth() const { return shape_.stroke_width * mapping_.scale; }
  bool isArea() const { return shape_.form == Form::series && shape_.fill.ink != Ink::none; }
  QRectF square() const { return {points_.front() - QPointF(size(), size()), QSizeF(2 * size(), 2 * size())}; }

  QRectF cell() const {
    QRectF area = QRectF(points_.front(), points_.back()).normalized();
    return {area.topLeft(), area.size().expandedTo({1, 1})};
  }

  QPen pen() const {
    if (shape_.stroke.ink == Ink::none || strokeWidth() <= 0) return Qt::NoPen;
    QPen made(colourOf(shape_.stroke), strokeWidth(), Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin);
    // Qt measures dashes in stroke widths.
    const auto [dash, gap] = dashes_of(shape_);
    if (shape_.is_dashed) made.setDashPattern({dash / shape_.stroke_width, gap / shape_.stroke_width});
    return made;
  }

  QBrush brush() const {
    if (shape_.fill.ink == Ink::none) return {};
    if (!shape_.is_hatched) return colourOf(shape_.fill);
    return {colourOf({shape_.fill.ink, shape_.fill.index, std::min(0.45, shape_.fill.opacity)}), Qt::BDiagPattern};
  }

  QFont font() const { return shapeFont(shape_.text_size * mapping_.scale, shape_.is_bold); }

  // Of a series or an arc.
  QPainterPath outline() const {
    QPainterPath path;
    if (shape_.form == Form::arc) {
      const double start = 90 - 360 * shape_.from_turn;
      path.arcMoveTo(square(), start);
      path.arcTo(square(), start, -360 * (shape_.to_turn - shape_.from_turn));
      return path;
    }
    path.addPolygon(points_);
    if (isArea()) path.closeSubpath();
    return path;
  }

  void paintText(QPainter& painter, const QRectF& area, const QString& text) const {
    if (text.isEmpty()) return;
    const QColor ink = withOpacity(text_rgb_of(shape_, Look::instance().isDark()), shape_.text_colour);
    const Qt::Alignment align = shape_.align == picture::Align::left    ? Qt::AlignLeft
                                : shape_.align == picture::Align::right ? Qt::AlignRight
                                                                        : Qt::AlignHCenter;
    painter.setFont(fittedFont(font(), text));
    painter.setPen(ink);
    const int flags = static_cast<int>(align | Qt::AlignVCenter) | Qt::TextDontClip;
    if (shape_.weight_changes.empty()) return painter.drawText(area, flags, text);
    QRectF rest = area;
    for (std::size_t i = 0, from = 0; i <= shape_.weight_changes.size(); ++i) {
      const std::size_t to = i < shape_.weight_changes.size() ? shape_.weight_changes[i] : shape_.text.size();
      const QString piece = QString::fromStdString(shape_.text.substr(from, to - from));
      painter.setFont(fittedFont(shapeFont(shape_.text_size * mapping_.scale, i % 2 == 1), piece));
      painter.drawText(rest, flags, piece);
      rest.translate(QFontMetricsF(painter.font()).horizontalAdvance(piece), 0);
      from = to;
    }
  }

  void paintCell(QPainter& painter) const {
    QRectF area = cell(), seen = area;
    if (!mapping_.visible.isNull()) {
      // A zoomed span can be millions of pixels wide, which is slow to dash and overflows the rasteriser.
      area &= mapping_.visible.adjusted(-kCellOverhang, -kCellOverhang, kCellOverhang, kCellOverhang);
      seen &= mapping_.visible;
      if (area.isEmpty()) return;
    }
    painter.setPen(pen());
    painter.setBrush(brush());
    if (size() > 0) {
      painter.drawRoundedRect(area, size(), size());
    } else {
      // Without antialiasing, adjacent cells have no seam.
      painter.setRenderHint(QPainter::Antialiasing, false);
      painter.drawRect(area);
      painter.setRenderHint(QPainter::Antialiasing);
    }
    if (shape_.text.empty() || seen.width() < shape_.text_size * mapping_.scale / 2) return;
    const QFontMetricsF metrics(font());
    QString text = qt(shape_.text);
    // Text that fits only without the padding is still better than an ellipsis.
    const double spare = seen.width() - metrics.size(0, text).width();
    const double padding =
        spare < 0 ? kCellPadding * mapping_.scale : std::min(kCellPadding * mapping_.scale, spare / 2);
    seen.adjust(padding, 0, -padding, 0);
    if (spare < 0) text = metrics.elidedText(text, Qt::ElideRight, seen.width());
    if (spare >= 0 || text.size() > 1) paintText(painter, seen, text);
  }

  void paintSeries(QPainter& painter) const {
    painter.setPen(pen());
    painter.setBrush(brush());
    if (isArea()) return painter.drawPolygon(points_);
    if (!shape_.has_arrow || points_.size() < 2) return painter.drawPolyline(points_);
    // The line ends at the base of the head, so that a wide line does not blunt the tip.
    const QPointF tip = points_.back();
    const double head = std::max(7 * mapping_.scale, 1.5 * strokeWidth() + 3 * mapping_.scale);
    QPolygonF line = points_;
    line.removeLast();
    while (line.size() > 1 && QLineF(line.back(), tip).length() < head) line.removeLast();
    const double length = QLineF(line.back(), tip).length();
    if (length <= 0) return;
    const QPointF back = (line.back() - tip) / length, base = tip + back * std::min(head, length);
    const QPointF side = QPointF(-back.y(), back.x()) * head * 0.55;
    painter.drawPolyline(line << base);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colourOf(shape_.stroke));
    painter.drawPolygon(QPolygonF{tip, base + side, base - side});
  }

  void paintMarker(QPainter& painter) const {
    const QPointF at = points_.front();
    const double r = size();
    painter.setPen(pen());
    painter.setBrush(brush());
    switch (shape_.symbol) {
      case picture::Symbol::disc: painter.drawEllipse(at, r, r); break;
      case picture::Symbol::square: painter.drawRect(square()); break;
      case picture::Symbol::diamond: drawDiamond(painter, at, r); break;
      case picture::Symbol::triangle:
        painter.drawPolygon(QPolygonF{at + QPointF(0, -r), at + QPointF(r, r), at + QPointF(-r, r)});
        break;
      case picture::Symbol::cross:
        if (shape_.stroke.ink == Ink::none) painter.setPen(QPen(colourOf(shape_.fill), 2 * mapping_.scale));
        drawCross(painter, at, r);
        break;
    }
    paintText(painter, square(), qt(shape_.text));
  }

  const Shape& shape_;
  const ShapeMapping& mapping_;
  QPolygonF points_;
};

}  // namespace

QColor colourOf(picture::Colour colour) { return withOpacity(rgb_of(colour, Look::instance().isDark()), colour); }

QColor textColourOf(picture::Ink ink) {
  return picture::text_rgb_of({.text_colour = {ink}}, Look::instance().isDark());
}

ShapeMapping uniformMapping(QPointF origin, double scale, Instant time) {
  return {[=](picture::Point point) { return origin + QPointF(point.x, point.y) * scale; }, scale, {}, time};
}

ShapeMapping fittedMapping(const picture::Diagram& diagram, const QRectF& area, Instant time) {
  const QPointF size(std::max(diagram.width, 1.0), std::max(diagram.height, 1.0));
  const double scale = std::max(0.01, std::min(area.width() / size.x(), area.height() / size.y()));
  return uniformMapping(area.center() - size * scale / 2, scale, time);
}

QFont shapeFont(double pixels, bool isBold) {
  QFont font = Look::instance().words();
  font.setPixelSize(std::max(1, static_cast<int>(pixels + 0.25)));
  font.setHintingPreference(QFont::PreferNoHinting);
  if (isBold) font.setWeight(QFont::DemiBold);
  return font;
}

QFont fittedFont(QFont font, const QString& text) {
  constexpr double kOverhang = 1.02;  // too little to see
  const double room = picture::text_width(text.toStdString(), {static_cast<double>(font.pixelSize()), font.bold()});
  if (const double width = QFontMetricsF(font).horizontalAdvance(text); width > kOverhang * room)
    font.setStretch(std::max<int>(QFont::UltraCondensed, static_cast<int>(100 * room / width)));
  return font;
}

void paintShapes(QPainter& painter, std::span<const Shape> shapes, const ShapeMapping& mapping) {
  painter.save();
  painter.setRenderHint(QPainter::Antialiasing);
  for (const Shape& shape : shapes) PlacedShape(shape, mapping).paint(painter);
  painter.restore();
}

const Shape* shapeAt(std::span<const Shape> shapes, const ShapeMapping& mapping, QPointF pixels) {
  const Shape* near = nullptr;
  for (auto shape = shapes.rbegin(); shape != shapes.rend(); ++shape) {
    if (shape->tip.empty() && !shape->event && shape->subject == picture::Subject{}) continue;
    const PlacedShape placed(*shape, mapping);
    if (!placed.contains(pixels, kShapeReach)) continue;
    if (near == nullptr) near = &*shape;
    if (!placed.contains(pixels, 0)) continue;
    // A near miss of a small shape wins over its background, but not over a neighbour of its own size.
    return placed.bounds().contains(boundsOf(*near, mapping).center()) ? near : &*shape;
  }
  return near;
}

QRectF boundsOf(const Shape& shape, const ShapeMapping& mapping) { return PlacedShape(shape, mapping).bounds(); }

}  // namespace orrery::gui
