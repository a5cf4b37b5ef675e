#include "views/stage/scene_pane.h"

#include <algorithm>
#include <cmath>

#include <QPaintEngine>

#include "presenters/playback.h"
#include "presenters/run_session.h"
#include "run/run_file/looks.h"
#include "views/common/look.h"

namespace orrery::gui {

std::optional<view::Hop> hopOfMessage(const run_file::RunFile& file, const Record& record) {
  if (record.kind != RecordKind::delivered && record.kind != RecordKind::dropped) return std::nullopt;
  const auto event = file.event(record.id);
  return view::Hop{.ends = record.id,
                   .from = record.peer,
                   .to = record.node,
                   .sent = record.as<records::Traffic>().began,
                   .arrives = record.time,
                   .hasFailed = record.kind == RecordKind::dropped || (event && run_file::is_refusal(*event)),
                   .text = std::string(file.name(record.name))};
}

ScenePane::ScenePane(RunSession& session, const Playback& playback, std::function<scene::Overlay()> overlay)
    : session_(session), playback_(playback), overlay_(std::move(overlay)), scene_(session.file()) {}

void ScenePane::invalidate() {
  isSourceStale_ = true;
  moment_.reset();
}

const scene::Content& ScenePane::content() {
  const std::pair now(session_.event(), session_.time());
  if (moment_ == now) return content_;
  if (std::exchange(isSourceStale_, false)) scene_.refresh();
  content_ = scene_.reader().at(session_.frame());
  for (const view::FollowedWait& wait : playback_.waits()) {
    std::vector<scene::Part>& parts = content_.nodes[index(wait.node)].parts;
    const char* activity = wait.what == view::FollowedWait::For::disk ? "syncing to disk" : "processing";
    if (parts.empty() || parts.front().label.text != activity)
      parts.insert(parts.begin(), scene::Part{.label = {activity, picture::Ink::text}});
  }
  moment_ = now;
  redraw();
  return content_;
}

const picture::Diagram& ScenePane::diagram() {
  const scene::Content& present = content();
  if (!isDrawn_) diagram_ = scene_.draw(present, session_.time(), view_, overlay_());
  isDrawn_ = true;
  return diagram_;
}

void ScenePane::setSize(QSizeF size) {
  size_ = size;
  view_.width = std::floor(size.width() / Look::instance().scale());
  view_.height = std::max(1.0, std::floor(size.height() / Look::instance().scale()));
  redraw();
}

void ScenePane::setHiddenShown(bool shown) {
  view_.shows_hidden = shown;
  redraw();
}

void ScenePane::setOpenGroups(std::map<std::string, bool> groups) {
  view_.is_open = std::move(groups);
  redraw();
}

void ScenePane::setPlaces(CardPlaces places) {
  view_.places = std::move(places);
  redraw();
}

bool ScenePane::setOpen(const std::string& group, bool isOpen) {
  const auto before = view_.is_open;
  view_.is_open[group] = isOpen;
  redraw();
  const auto isFolded = [&](const picture::Shape& shape) {
    return shape.subject.type == "folded-group" && shape.subject.name == group;
  };
  if (!isOpen || std::ranges::none_of(diagram().shapes, isFolded)) return true;
  setOpenGroups(before);
  return false;
}

// A scene that is too large is reduced while its text stays legible, and scrolls beyond that.
double ScenePane::scale() {
  const double fitting = std::min(view_.width / diagram().width, view_.height / diagram().height);
  return zoom_ * std::clamp(fitting, 0.7, 1.0) * Look::instance().scale();
}

bool ScenePane::fitsHeight() { return extent().height() / zoom_ <= size_.height() + 1; }

QSizeF ScenePane::extent() { return QSizeF(diagram().width, diagram().height) * scale(); }

QPointF ScenePane::corner() {
  const auto clamped = [](double wanted, double spare) {
    return spare >= 0 ? std::floor(spare / 2) : std::clamp(wanted, spare, 0.0);
  };
  const QSizeF room = size_ - extent();
  return {clamped(corner_.x(), room.width()), clamped(corner_.y(), room.height())};
}

void ScenePane::zoomBy(double factor, QPointF fixed) {
  constexpr double kZoomMax = 8;
  const double least =
      std::min({1.0, zoom_ * size_.width() / extent().width(), zoom_ * size_.height() / extent().height()});
  const double wanted = std::clamp(zoom_ * factor, least, kZoomMax);
  corner_ = fixed - (fixed - corner()) * wanted / zoom_;
  zoom_ = wanted;
}

void ScenePane::panBy(QPointF pixels) {
  corner_ = corner() + pixels;
  const QRectF inner(size_.width() * 0.1, size_.height() * 0.1, size_.width() * 0.8, size_.height() * 0.8);
  std::optional<QPointF> shortest;  // that brings a node into the inner area
  for (std::uint32_t node = 0; node < content_.nodes.size() && shortest != QPointF(); ++node) {
    const auto place = placeOf(NodeId{node});
    if (!place) continue;
    const QPointF way(std::clamp(0.0, inner.left() - place->right(), inner.right() - place->left()),
                      std::clamp(0.0, inner.top() - place->bottom(), inner.bottom() - place->top()));
    if (!shortest || way.manhattanLength() < shortest->manhattanLength()) shortest = way;
  }
  corner_ = corner() + shortest.value_or(QPointF());
}

void ScenePane::reveal(NodeId node) {
  const QRectF area({}, size_);
  if (const auto place = placeOf(node); place && !area.contains(*place)) panBy(area.center() - place->center());
}

void ScenePane::resetZoom() {
  zoom_ = 1;
  corner_ = {};
}

ShapeMapping ScenePane::mapping() { return uniformMapping(corner(), scale(), session_.time()); }

QRectF ScenePane::pixelsOf(const scene::Rect& rect) {
  return {corner() + QPointF(rect.x, rect.y) * scale(), QSizeF(rect.width, rect.height) * scale()};
}

std::optional<QRectF> ScenePane::placeOf(NodeId node) {
  content();  // reads what has been recorded since
  const auto place = scene_.place_of(node, view_);
  return place ? std::optional(pixelsOf(*place)) : std::nullopt;
}

std::map<std::string, QRectF> ScenePane::groupAreas() {
  content();
  std::map<std::string, QRectF> areas;
  for (const auto& [group, rect] : scene_.areas(view_)) areas[group] = pixelsOf(rect);
  return areas;
}

void ScenePane::paint(QPainter& painter) {
  panBy({});  // zooming, folding or resizing may have left no node in view
  // Sprites snap to whole pixels, which only a crowded scene can afford.
  constexpr std::size_t kExactShapesMax = 800;
  ShapeMapping placed = mapping();
  placed.visible = QRectF({}, size_);
  if (diagram().shapes.size() > kExactShapesMax && painter.paintEngine()->type() == QPaintEngine::Raster)
    sprites_.paint(painter, diagram().shapes, placed);
  else
    paintShapes(painter, diagram().shapes, placed);
  // Scroll indicators show that the scene goes on beyond an edge.
  constexpr double kThickness = 4;
  const QColor ink = colourOf({picture::Ink::quiet, 0, 0.5});
  if (const double share = size_.width() / extent().width(); share < 0.99)
    painter.fillRect(QRectF(-corner().x() * share, size_.height() - kThickness, size_.width() * share, kThickness),
                     ink);
  if (const double share = size_.height() / extent().height(); share < 0.99)
    painter.fillRect(QRectF(size_.width() - kThickness, -corner().y() * share, kThickness, size_.height() * share),
                     ink);
}

}  // namespace orrery::gui
