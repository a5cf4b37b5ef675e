// One of the run's pattern diagrams, which the stage shows in place of the scene.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "views/common/shape_painter.h"

namespace orrery::gui {

class RunSession;

// Members that read the diagram may throw SqliteError.
class DiagramPane {
 public:
  static constexpr const char* kNone = "nodes";  // in place of an id: no diagram

  // The session must outlive this. Shows no diagram at first.
  explicit DiagramPane(RunSession& session);

  const std::vector<picture::Offered<picture::DiagramSource>>& offered() const { return offered_; }
  bool isShown() const { return chosen_ < offered_.size(); }
  std::string chosen() const { return isShown() ? offered_[chosen_].id : kNone; }
  // An id, or the part of one before a colon. False if the run has no such diagram.
  bool choose(const std::string& id);
  // The id after the chosen one: each diagram, then kNone.
  std::string next() const { return chosen_ == offered_.size() ? idAt(0) : idAt(chosen_ + 1); }
  // The run file has grown.
  void invalidate();

  // The id of the diagram that shows the node's group at this moment; kNone if there is none.
  std::string idFor(NodeId node);

  // Its top row is left to the buttons.
  void setSize(QSizeF size) { size_ = size; }
  ShapeMapping mapping();
  void paint(QPainter& painter);

  const picture::Diagram& diagram();
  // Moves the keyboard focus among the subjects of the shapes. False if there are none.
  bool moveFocus(int step);
  void setFocus(std::optional<picture::Subject> subject) { focus_ = std::move(subject); }
  // The largest shape of the focused subject, or null.
  const picture::Shape* focused();
  QRectF pixelsOf(const picture::Shape& shape) { return boundsOf(shape, mapping()); }

 private:
  std::string idAt(std::size_t i) const { return i < offered_.size() ? offered_[i].id : kNone; }

  RunSession& session_;
  std::vector<picture::Offered<picture::DiagramSource>> offered_;
  std::size_t chosen_ = 0;  // offered_.size(): none
  QSizeF size_;
  bool isSourceStale_ = true;
  std::optional<std::pair<RecordId, Instant>> moment_;  // of diagram_
  picture::Diagram diagram_;
  std::optional<picture::Subject> focus_;
};

}  // namespace orrery::gui
