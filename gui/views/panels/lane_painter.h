// Draws a stack of picture::Lane: its shapes, its texts and its part of the gutter.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "view/timeline_axis.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {

class LanePainter {
 public:
  using ToPixels = std::function<double(double x)>;
  // `top` is in pixels, like all positions here. A source's x goes through `xOf`.
  void setLanes(std::vector<picture::Lane> lanes, double top, ToPixels xOf, double width);
  // For lanes along the time axis, from the top.
  void setLanes(std::vector<picture::Lane> lanes, const view::TimelineAxis& axis);

  const std::vector<picture::Lane>& lanes() const { return lanes_; }
  double bottom() const { return tops_.back(); }
  std::optional<std::size_t> laneAt(double y) const;
  const picture::Shape* shapeAt(QPointF at) const;

  void paintShapes(QPainter& painter, const QRect& visible) const;
  void paintOutlines(QPainter& painter, const QRect& visible, const std::function<bool(RecordId)>& isMarked) const;
  // Texts of shapes that start right of `seen` are omitted. The others avoid markers and the playhead.
  void paintTexts(QPainter& painter, const QRect& visible, double seen, std::optional<double> playhead) const;
  // `leftOf` places a caption of the given width.
  void paintCaptions(QPainter& painter, const QRect& visible, std::span<const std::string> captions,
                     const std::function<double(double width)>& leftOf) const;
  void paintGutter(QPainter& painter, const QRect& visible, std::optional<NodeId> selected) const;

 private:
  // Calls `paint` for each visible lane, clipped to it.
  void forVisible(QPainter& painter, const QRect& visible, const std::function<void(std::size_t)>& paint) const;
  ShapeMapping mappingOf(std::size_t lane) const;

  std::vector<picture::Lane> lanes_;                // without texts
  std::vector<std::vector<picture::Shape>> texts_;  // the shapes that have one, by lane
  std::vector<double> tops_ = {0};                  // of each lane, then the bottom of the last
  ToPixels xOf_;
  double width_ = 0;
};

}  // namespace orrery::gui
