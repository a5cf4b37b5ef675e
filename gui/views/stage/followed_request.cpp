#include "views/stage/followed_request.h"

#include <algorithm>

#include "models/qt_text.h"
#include "presenters/run_session.h"
#include "views/common/look.h"
#include "views/stage/stage_buttons.h"

namespace orrery::gui {

namespace {

constexpr double kRequestTitleHeight = 36, kRequestMargin = 24;  // pixels at scale 1

}  // namespace

FollowedRequest::FollowedRequest(RunSession& session) : session_(session), viewer_(session.file()) {}

std::size_t FollowedRequest::begun() const { return trace().hopsBegun(session_.event(), session_.time()); }

void FollowedRequest::step(int direction) {
  const std::vector<view::Hop>& hops = trace().hops;
  if (hops.empty()) return;
  const auto later = std::ranges::upper_bound(hops, session_.event(), {}, &view::Hop::ends);
  const auto current = std::ranges::lower_bound(hops, session_.event(), {}, &view::Hop::ends);
  if (direction > 0) return session_.seekEvent((later == hops.end() ? hops.front() : *later).ends);
  session_.seekEvent(current == hops.begin() ? trace().invoked : std::prev(current)->ends);
}

void FollowedRequest::place(QSizeF stage, bool isExpanded) {
  const double scale = Look::instance().scale();
  room_ = {.width = std::max(200.0, stage.width() / scale - 2 * kRequestMargin)};
  if (!isExpanded) room_.height = stage.height() / scale / 2 - kRequestTitleHeight;
  // The height does not follow the request, so that the buttons stay under the mouse.
  const double height = isExpanded ? stage.height() : std::floor(stage.height() / 2);
  area_ = QRectF(0, stage.height() - height, stage.width(), height);
  scrolled_ = 0;
}

QRectF FollowedRequest::titleRow() const {
  const double margin = kRequestMargin * Look::instance().scale();
  return {margin, (area_.top() + chartArea().top() - stageButtonHeight()) / 2 + 1, area_.width() - 2 * margin,
          stageButtonHeight()};
}

QRectF FollowedRequest::chartArea() const {
  return area_.adjusted(0, kRequestTitleHeight * Look::instance().scale(), 0, 0);
}

picture::Diagram FollowedRequest::diagram() const {
  requests::ChartRoom room = room_;
  room.now = session_.time();
  return requests::draw_chart(viewer_.chart(), room);
}

ShapeMapping FollowedRequest::mapping() const {
  return uniformMapping({titleRow().left(), chartArea().top() - scrolled_}, Look::instance().scale());
}

void FollowedRequest::scrollBy(double pixels) {
  scrolled_ = std::max(0.0, std::min(scrolled_ + pixels, diagram().height * mapping().scale - chartArea().height()));
}

std::optional<picture::Shape> FollowedRequest::shapeUnder(QPointF position) const {
  const picture::Diagram drawn = diagram();
  const picture::Shape* shape = chartArea().contains(position) ? shapeAt(drawn.shapes, mapping(), position) : nullptr;
  return shape == nullptr ? std::nullopt : std::optional(*shape);
}

void FollowedRequest::paint(QPainter& painter, double buttonsLeft) const {
  const Look& look = Look::instance();
  painter.save();
  painter.fillRect(area_, look.panel());
  painter.fillRect(QRectF(area_.topLeft(), QSizeF(area_.width(), 1)), look.hairline());
  const QFont font = shapeFont(14 * look.scale(), true);
  painter.setFont(font);
  painter.setPen(look.ink());
  painter.drawText(
      titleRow(), Qt::AlignVCenter,
      QFontMetricsF(font).elidedText(qt(viewer_.chart().title), Qt::ElideMiddle, buttonsLeft - titleRow().left() - 8));
  const QRectF visible = chartArea();
  const picture::Diagram drawn = diagram();
  painter.setClipRect(visible);
  paintShapes(painter, drawn.shapes, mapping());
  if (const double share = visible.height() / (drawn.height * look.scale()); share < 1)
    painter.fillRect(QRectF(visible.right() - 8, visible.top() + scrolled_ * share, 3, visible.height() * share),
                     look.quietInk());
  painter.restore();
}

}  // namespace orrery::gui
