// A text that is cut short with an ellipsis where there is no room for it; the tool tip has all of it.
#pragma once

#include <QLabel>
#include <QPainter>
#include <QStyle>

#include "views/common/elided_lines.h"

namespace orrery::gui {

class ElidedLabel final : public QLabel {
 public:
  explicit ElidedLabel(QWidget* parent) : QLabel(parent) { setTextFormat(Qt::PlainText); }

  QSize minimumSizeHint() const override { return {0, fontMetrics().height()}; }
  // One line, or with word wrap as many as fit.
  QString shownText() const {
    return wordWrap() ? linesWithin(text(), font(), size()).join(u'\n')
                      : fontMetrics().elidedText(text(), Qt::ElideRight, width());
  }
  bool isElided() const { return shownText().endsWith(u'…') && !text().endsWith(u'…'); }

 protected:
  void paintEvent(QPaintEvent*) override {
    setToolTip(isElided() ? text() : QString());
    QPainter painter(this);
    style()->drawItemText(&painter, rect(), static_cast<int>(alignment()) | (wordWrap() ? 0 : Qt::TextSingleLine),
                          palette(), isEnabled(), shownText(), foregroundRole());
  }
};

}  // namespace orrery::gui
