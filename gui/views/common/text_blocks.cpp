#include "views/common/text_blocks.h"

#include "views/common/elided_lines.h"
#include "views/common/pill.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {

namespace {

void setLabelInk(QLabel& label, picture::Ink ink) {
  label.setProperty("ink", static_cast<int>(ink));
  label.setStyleSheet(QStringLiteral("color: %1").arg(textColourOf(ink).name()));
}

}  // namespace

QLabel* makeTextLabel(const QString& text, picture::Ink ink, bool isBold, double pixels) {
  auto* label = new QLabel(typeset(text));
  label->setTextFormat(Qt::PlainText);
  label->setWordWrap(true);
  label->setMinimumWidth(1);
  label->setProperty("ink", static_cast<int>(ink));
  followLook(*label, [=] {
    setLabelInk(*label, static_cast<picture::Ink>(label->property("ink").toInt()));
    label->setFont(shapeFont(scaledPixels(pixels), isBold));
  });
  return label;
}

void setLabelText(QLabel& label, const QString& text, picture::Ink ink) {
  setLabelInk(label, ink);
  // A word joiner keeps a rate such as 45/s on one line.
  label.setText(typeset(text).replace(u'/', QStringLiteral("/\u2060")));
  label.setHidden(text.isEmpty());
}

QVBoxLayout& makeScrollingColumn(QScrollArea& area, QMargins margins, int spacing) {
  auto* body = new QWidget;
  body->setBackgroundRole(QPalette::Base);
  auto* column = new QVBoxLayout(body);
  column->setContentsMargins(margins);
  column->setSpacing(spacing);
  area.setWidgetResizable(true);
  area.setFrameShape(QFrame::NoFrame);
  area.setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  area.setWidget(body);
  return *column;
}

}  // namespace orrery::gui
