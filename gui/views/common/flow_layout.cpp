#include "views/common/flow_layout.h"

#include <algorithm>

#include <QWidget>

namespace orrery::gui {

FlowLayout::FlowLayout(QWidget* parent) : QLayout(parent) {
  setContentsMargins(0, 0, 0, 0);
  setSpacing(6);
}

void FlowLayout::setGeometry(const QRect& area) {
  QLayout::setGeometry(area);
  arrange(area, true);
}

int FlowLayout::arrange(const QRect& area, bool moves) const {
  const QMargins margins = contentsMargins();
  const int width = area.width() - margins.left() - margins.right();
  int left = 0, top = 0, lineHeight = 0;
  for (QLayoutItem* item : items_) {
    if (item->isEmpty()) continue;
    QSize size = item->sizeHint();
    if (item->widget()->sizePolicy().horizontalPolicy() == QSizePolicy::Ignored) {
      size = {std::max(0, width - left), lineHeight};
    } else if (left > 0 && left + size.width() > width) {
      left = 0;
      top += std::exchange(lineHeight, 0) + spacing();
    }
    if (moves) item->setGeometry({area.topLeft() + QPoint(margins.left() + left, margins.top() + top), size});
    left += size.width() + spacing();
    lineHeight = std::max(lineHeight, size.height());
  }
  return margins.top() + top + lineHeight + margins.bottom();
}

}  // namespace orrery::gui
