#include "views/build/drag_tile.h"

#include <utility>

#include <QMouseEvent>

#include "views/common/local_commands.h"

namespace orrery::gui {

DragTile::DragTile(const QString& label, const QString& tip) {
  setText(label);
  setAccessibleName(label);
  setToolTip(tip);
  setAttribute(Qt::WA_Hover);
  setFocusPolicy(Qt::TabFocus);
  setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Space}) addLocalCommand(*this, label, key, [this] { click(); });
}

void DragTile::mouseMoveEvent(QMouseEvent* event) {
  if (ghost_ == nullptr && (onDrag == nullptr || !isDown() || rect().contains(event->pos()))) return;
  if (ghost_ == nullptr) {
    setDown(false);
    ghost_ = new QLabel(window());
    ghost_->setAttribute(Qt::WA_TransparentForMouseEvents);
    ghost_->setPixmap(grab());
    ghost_->resize(size());
    ghost_->show();
  }
  ghost_->move(mapTo(window(), event->pos()) + QPoint(8, 8));
  onDrag(event->globalPosition().toPoint(), false);
}

void DragTile::mouseReleaseEvent(QMouseEvent* event) {
  if (ghost_ == nullptr) return QAbstractButton::mouseReleaseEvent(event);
  delete std::exchange(ghost_, nullptr);
  onDrag(event->globalPosition().toPoint(), true);
}

void DragTile::hideEvent(QHideEvent* /*event*/) { delete std::exchange(ghost_, nullptr); }

}  // namespace orrery::gui
