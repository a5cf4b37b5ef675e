// The scene of a session's present moment, placed in an area of the stage with its zoom and pan.
#pragma once

#include <optional>
#include <utility>

#include "view/scene/scene.h"
#include "views/stage/shape_sprites.h"

namespace orrery::gui {

class Playback;
class RunSession;

// Nothing if the Record is not the delivery or loss of a message.
std::optional<view::Hop> hopOfMessage(const run_file::RunFile& file, const Record& record);

// Members that read the scene may throw SqliteError.
class ScenePane {
 public:
  // The session and the playback must outlive this. `overlay` is called whenever the scene is drawn.
  ScenePane(RunSession& session, const Playback& playback, std::function<scene::Overlay()> overlay);

  scene::Scene& scene() { return scene_; }
  const scene::Content& content();
  const picture::Diagram& diagram();
  // The run file has grown.
  void invalidate();
  // The overlay has changed.
  void redraw() { isDrawn_ = false; }

  // Larger text is a smaller View, painted at Look::scale().
  void setSize(QSizeF size);
  void setHiddenShown(bool shown);
  const std::map<std::string, bool>& openGroups() const { return view_.is_open; }
  void setOpenGroups(std::map<std::string, bool> groups);
  // False if the group is too large to have a card for each node.
  bool setOpen(const std::string& group, bool isOpen);
  void setPlaces(CardPlaces places);

  double zoom() const { return zoom_; }
  // Zooms out only until everything is visible.
  void zoomBy(double factor, QPointF fixed);
  // Pans only as far as the scene's edges, and keeps a node in view.
  void panBy(QPointF pixels);
  void reveal(NodeId node);
  void resetZoom();

  // Without zoom, no card is cut off at the top or the bottom.
  bool fitsHeight();
  ShapeMapping mapping();
  // In pixels; nothing if the node is hidden.
  std::optional<QRectF> placeOf(NodeId node);
  std::map<std::string, QRectF> groupAreas();
  QRectF area() { return {corner(), extent()}; }
  void paint(QPainter& painter);

 private:
  double scale();
  QRectF pixelsOf(const scene::Rect& rect);
  QSizeF extent();
  QPointF corner();

  RunSession& session_;
  const Playback& playback_;
  std::function<scene::Overlay()> overlay_;
  scene::Scene scene_;
  scene::View view_;
  QSizeF size_;
  double zoom_ = 1;
  QPointF corner_;  // of the scene, before it is clamped
  bool isSourceStale_ = true, isDrawn_ = false;
  std::optional<std::pair<RecordId, Instant>> moment_;  // of content_
  scene::Content content_;
  picture::Diagram diagram_;
  ShapeSprites sprites_;
};

}  // namespace orrery::gui
