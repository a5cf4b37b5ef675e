// The request that the stage follows, and its chart at the bottom of the stage.
#pragma once

#include <QPainter>
#include <QString>

#include "view/requests/request_viewer.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {

class RunSession;

class FollowedRequest {
 public:
  // The session must outlive this. May throw SqliteError.
  explicit FollowedRequest(RunSession& session);

  requests::RequestViewer& viewer() { return viewer_; }
  const requests::RequestViewer& viewer() const { return viewer_; }
  const view::RequestTrace& trace() const { return viewer_.trace(); }
  // Of the hops: how many have begun at the moment shown.
  std::size_t begun() const;
  // Seeks to the end of the next or previous hop; from the last to the first.
  void step(int direction);

  // Expanded, it takes the whole stage and has all rows. Otherwise it takes at most half.
  void place(QSizeF stage, bool isExpanded);
  const QRectF& area() const { return area_; }
  // It holds the title and the stage's buttons.
  QRectF titleRow() const;
  void scrollBy(double pixels);
  std::optional<picture::Shape> shapeUnder(QPointF position) const;
  // The title ends before `buttonsLeft`.
  void paint(QPainter& painter, double buttonsLeft) const;

 private:
  picture::Diagram diagram() const;
  QRectF chartArea() const;
  ShapeMapping mapping() const;

  RunSession& session_;
  requests::RequestViewer viewer_;
  requests::ChartRoom room_;
  QRectF area_;
  double scrolled_ = 0;
};

}  // namespace orrery::gui
