#include "views/panels/lane_painter.h"

#include <algorithm>

#include <QApplication>
#include <QPalette>

#include "base/text/words.h"
#include "models/label_place.h"
#include "models/qt_text.h"
#include "views/common/elided_lines.h"
#include "views/common/glyphs.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

void drawOnPlate(QPainter& painter, const QRectF& where, const QString& text, const QColor& ink, double opacity) {
  const double padding = 2 * Look::instance().scale();
  painter.fillRect(where.adjusted(-padding, 0, padding, 0), colourOf({picture::Ink::surface, 0, opacity}));
  painter.setPen(ink);
  painter.drawText(where, Qt::AlignVCenter | Qt::AlignLeft | Qt::TextDontClip, text);
}

// The rows of a list are too low to be ruled.
void drawRuleAbove(QPainter& painter, const picture::Lane& lane, double top, double width) {
  if (top > 0 && (lane.is_heading || (!lane.label.empty() && lane.height >= 19)))
    painter.fillRect(QRectF(0, std::ceil(top), width, 1), Look::instance().hairline());
}

bool isVerticalLine(const picture::Shape& shape) {
  return shape.form == picture::Form::series && shape.points.size() == 2 && shape.points[0].x == shape.points[1].x;
}

}  // namespace

void LanePainter::setLanes(std::vector<picture::Lane> lanes, double top, ToPixels xOf, double width) {
  lanes_ = std::move(lanes);
  xOf_ = std::move(xOf);
  width_ = width;
  tops_ = {top};
  texts_.clear();
  for (picture::Lane& lane : lanes_) {
    tops_.push_back(tops_.back() + lane.height * Look::instance().scale());
    std::vector<picture::Shape>& texts = texts_.emplace_back();
    for (picture::Shape& shape : lane.shapes) {
      if (shape.text.empty() || shape.form == picture::Form::marker) continue;
      if (shape.form == picture::Form::cell) shape.size = std::max(shape.size, 3.0);
      texts.push_back(shape);
      shape.text.clear();
    }
  }
}

void LanePainter::setLanes(std::vector<picture::Lane> lanes, const view::TimelineAxis& axis) {
  const double from = axis.span().from.since_start().seconds(), length = axis.span().length.seconds();
  setLanes(std::move(lanes), 0, [=](double x) { return (x - from) / length * axis.width(); }, axis.width());
}

ShapeMapping LanePainter::mappingOf(std::size_t lane) const {
  const double scale = Look::instance().scale(), top = tops_[lane];
  return {[this, scale, top](picture::Point at) { return QPointF(xOf_(at.x), top + at.y * scale); }, scale,
          QRectF(0, top, width_, tops_[lane + 1] - top)};
}

std::optional<std::size_t> LanePainter::laneAt(double y) const {
  if (y < tops_.front() || y >= bottom()) return std::nullopt;
  return static_cast<std::size_t>(std::ranges::upper_bound(tops_, y) - tops_.begin() - 1);
}

const picture::Shape* LanePainter::shapeAt(QPointF at) const {
  const auto lane = laneAt(at.y());
  if (!lane || at.x() < 0) return nullptr;
  const picture::Shape* shape = gui::shapeAt(lanes_[*lane].shapes, mappingOf(*lane), at);
  return shape != nullptr ? shape : gui::shapeAt(texts_[*lane], mappingOf(*lane), at);
}

void LanePainter::forVisible(QPainter& painter, const QRect& visible,
                             const std::function<void(std::size_t)>& paint) const {
  for (std::size_t lane = laneAt(visible.top()).value_or(0); lane < lanes_.size(); ++lane) {
    if (tops_[lane] > visible.bottom()) break;
    painter.save();
    painter.setClipRect(QRectF(0, tops_[lane], visible.width(), tops_[lane + 1] - tops_[lane]), Qt::IntersectClip);
    paint(lane);
    painter.restore();
  }
}

void LanePainter::paintShapes(QPainter& painter, const QRect& visible) const {
  forVisible(painter, visible, [&](std::size_t lane) {
    drawRuleAbove(painter, lanes_[lane], tops_[lane], visible.width());
    gui::paintShapes(painter, lanes_[lane].shapes, mappingOf(lane));
  });
}

void LanePainter::paintOutlines(QPainter& painter, const QRect& visible,
                                const std::function<bool(RecordId)>& isMarked) const {
  forVisible(painter, visible, [&](std::size_t lane) {
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(Look::instance().ink(), 1.5 * Look::instance().scale()));
    for (const picture::Shape& shape : lanes_[lane].shapes)
      if (shape.event && shape.form != picture::Form::label && isMarked(*shape.event))
        painter.drawRect(boundsOf(shape, mappingOf(lane)).adjusted(-1, -1, 1, 1));
  });
}

void LanePainter::paintTexts(QPainter& painter, const QRect& visible, double seen,
                             std::optional<double> playhead) const {
  const Look& look = Look::instance();
  const double padding = 5 * look.scale();
  forVisible(painter, visible, [&](std::size_t lane) {
    const ShapeMapping mapping = mappingOf(lane);
    std::vector<Stretch> taken;
    if (playhead) taken.push_back({*playhead - padding, *playhead + padding});
    for (const picture::Shape& shape : lanes_[lane].shapes)
      if ((shape.form == picture::Form::marker || isVerticalLine(shape)) && !texts_[lane].empty()) {
        const QRectF bounds = boundsOf(shape, mapping);
        taken.push_back({bounds.left() - padding, bounds.right() + padding});
      }
    // A later text lies on top, so an earlier one that it would cut is left out.
    std::vector<QRectF> written;
    for (auto next = texts_[lane].rbegin(); next != texts_[lane].rend(); ++next) {
      const picture::Shape& shape = *next;
      const QPointF first = mapping.toPixels(shape.points.front()), last = mapping.toPixels(shape.points.back());
      const bool isLabel = shape.form == picture::Form::label;
      const Stretch room = isLabel ? Stretch{padding, width_}
                                   : Stretch{std::max(0.0, first.x()) + padding, std::min({last.x(), width_, seen})};
      if (first.x() > seen + 12 * look.scale() || room.to - room.from < padding) continue;
      QFont font = look.words(shape.text_size);
      if (shape.is_bold) font.setWeight(QFont::DemiBold);
      painter.setFont(font);
      const QFontMetricsF metrics(font);
      const QString whole = typeset(qt(shape.text));
      const QString text = isLabel ? metrics.elidedText(whole, Qt::ElideRight, room.to - room.from) : whole;
      const double width = metrics.horizontalAdvance(text);
      if (!isLabel && width > room.to - room.from) continue;
      const double before = shape.align == picture::Align::left ? 0 : shape.align == picture::Align::right ? 1 : 0.5;
      double left = first.x() + (last.x() - first.x() - width) * before;
      if (isLabel)
        left = std::max(room.from, std::min(left, room.to - width));
      else if (shape.align == picture::Align::left)
        left = labelLeft(room, width, taken);
      const double height = font.pixelSize() + 1;
      const bool isOnFill = !shape.is_hatched && shape.fill.ink != picture::Ink::none && shape.fill.opacity > 0.6;
      const QRectF where(left, (first.y() + last.y() - height) / 2, width, height);
      if (std::ranges::any_of(written, [&](const QRectF& other) { return other.intersects(where); })) continue;
      written.push_back(where.adjusted(0, 2, 0, -2));
      drawOnPlate(painter, where, text, isOnFill ? inkOn(colourOf(shape.fill)) : colourOf(shape.text_colour),
                  shape.is_hatched      ? 1
                  : isLabel && playhead ? 0.75
                                        : 0);
    }
  });
}

void LanePainter::paintCaptions(QPainter& painter, const QRect& visible, std::span<const std::string> captions,
                                const std::function<double(double width)>& leftOf) const {
  const Look& look = Look::instance();
  const double s = look.scale();
  forVisible(painter, visible, [&](std::size_t lane) {
    const double height = std::min(14.0, lanes_[lane].height);
    if (lane >= captions.size() || captions[lane].empty() || height < 8) return;
    painter.setFont(look.words(std::min(12.0, height)));
    const QFontMetricsF metrics(painter.font());
    QString text = typeset(qt(captions[lane]));
    if (metrics.horizontalAdvance(text) > width_ - 6 * s) text = text.section("; ", 0, 0);
    text = metrics.elidedText(text, Qt::ElideRight, width_ - 6 * s);
    const double width = metrics.horizontalAdvance(text);
    const double top = tops_[lane] + (lanes_[lane].caption_y - height / 2) * s;
    const QRectF pill(leftOf(width + 14 * s) + 2 * s, top, width + 10 * s, height * s);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(look.hairline());
    painter.setBrush(look.panel());
    painter.drawRoundedRect(pill, pill.height() / 2, pill.height() / 2);
    painter.setPen(look.ink());
    painter.drawText(pill, Qt::AlignCenter | Qt::TextDontClip, text);
  });
}

void LanePainter::paintGutter(QPainter& painter, const QRect& visible, std::optional<NodeId> selected) const {
  constexpr double kLabelHeight = 18, kEntryHeight = 13;
  const Look& look = Look::instance();
  const double s = look.scale(), inset = visible.width() / 14.0;
  forVisible(painter, visible, [&](std::size_t at) {
    const picture::Lane& lane = lanes_[at];
    const QRectF area(0, tops_[at], visible.width() - 1, tops_[at + 1] - tops_[at]);
    if (selected == lane.subject.node && lane.subject.type != "stream")
      painter.fillRect(area, QApplication::palette().color(QPalette::Highlight));
    drawRuleAbove(painter, lane, area.top(), area.width());
    const std::vector<std::string_view> lines = parts_between(lane.label, "\n");
    const double wanted = kLabelHeight + kEntryHeight * static_cast<double>(std::ranges::count(lane.label, '\n'));
    const double labelHeight = lane.label.empty() ? 0 : std::min(wanted, lane.height);
    const auto entries =
        std::min(lane.legend.size(), static_cast<std::size_t>((lane.height - labelHeight) / kEntryHeight));
    const double spare = lane.height - labelHeight - kEntryHeight * static_cast<double>(entries);
    double y = area.top() + std::min(spare / 2, entries == 0 && !lane.is_heading ? spare : 5.0) * s;
    const auto write = [&](double left, double height, std::string_view text, Qt::TextElideMode elision) {
      const QRectF where(left, y, area.right() - left, height * s);
      painter.drawText(where, Qt::AlignVCenter | Qt::AlignLeft | Qt::TextDontClip,
                       QFontMetricsF(painter.font()).elidedText(typeset(qt(text)), elision, where.width()));
      y = where.bottom();
    };
    QFont font = look.words(std::clamp(labelHeight - 2, 6.0, 12.0));
    font.setWeight(lane.is_heading ? QFont::DemiBold : QFont::Medium);
    painter.setFont(font);
    painter.setPen(look.ink());
    for (const std::string_view line : lines)
      write(inset, labelHeight / static_cast<double>(lines.size()), labelHeight < 7 ? "" : line, Qt::ElideMiddle);
    painter.setFont(look.words(11));
    painter.setPen(look.quietInk());
    for (const picture::LegendEntry& entry : std::span(lane.legend).first(entries)) {
      painter.fillRect(QRectF(inset, y + 2 * s, 9 * s, 9 * s),
                       QBrush(colourOf(entry.colour), entry.is_hatched ? Qt::BDiagPattern : Qt::SolidPattern));
      write(inset + (entry.colour.ink == picture::Ink::none ? 0 : 14) * s, kEntryHeight, entry.text, Qt::ElideRight);
      y += std::min(5.0, spare / 2 / static_cast<double>(entries)) * s;
    }
  });
}

}  // namespace orrery::gui
