#include "views/stage/stage_buttons.h"

#include <algorithm>

#include "views/common/look.h"

namespace orrery::gui {

namespace {

// They grow less than the text that an audience reads.
double stageButtonScale() { return std::max(1.0, Look::instance().scale() * 0.72); }
QFont stageButtonFont() { return Look::instance().words(13 * stageButtonScale() / Look::instance().scale()); }

}  // namespace

double stageButtonHeight() { return 30 * stageButtonScale(); }

void placeButtons(std::vector<StageButton>& buttons, const QRectF& row) {
  const QFontMetricsF metrics(stageButtonFont());
  const auto widthOf = [&](const StageButton& one) {
    return metrics.horizontalAdvance(one.text) + 28 * stageButtonScale();
  };
  double total = 0;
  for (const StageButton& one : buttons) total += widthOf(one);
  const double squeeze = std::min(1.0, row.width() / std::max(total, 1.0));
  double left = row.right() - total * squeeze;
  for (StageButton& one : buttons) {
    one.area = QRectF(left, row.top(), widthOf(one) * squeeze, row.height());
    left = one.area.right();
  }
}

void paintButtons(QPainter& painter, const std::vector<StageButton>& buttons) {
  const Look& look = Look::instance();
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setFont(stageButtonFont());
  for (const StageButton& one : buttons) {
    const QRectF face = one.area.adjusted(2.5, 1.5, -2.5, -1.5);
    painter.setPen(look.hairline());
    painter.setBrush(one.isOn ? look.hairline() : look.panel());
    painter.drawRoundedRect(face, 7, 7);
    painter.setPen(look.ink());
    painter.drawText(face, Qt::AlignCenter,
                     QFontMetricsF(painter.font()).elidedText(one.text, Qt::ElideRight, face.width() - 2));
  }
}

}  // namespace orrery::gui
