// A button of a palette that can also be dragged. While it is, a picture of it follows the pointer.
#pragma once

#include <functional>

#include <QAbstractButton>
#include <QLabel>

namespace orrery::gui {

class DragTile : public QAbstractButton {
 public:
  DragTile(const QString& label, const QString& tip);

  // The position is on the screen. Without this function, the tile cannot be dragged.
  std::function<void(QPoint position, bool isReleased)> onDrag;

 protected:
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void hideEvent(QHideEvent* event) override;

 private:
  QLabel* ghost_ = nullptr;
};

}  // namespace orrery::gui
