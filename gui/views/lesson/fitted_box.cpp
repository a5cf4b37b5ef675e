#include "views/lesson/fitted_box.h"

#include <algorithm>
#include <utility>

#include <QKeyEvent>
#include <QLabel>
#include <QVBoxLayout>

#include "views/common/look.h"

namespace orrery::gui {

double slideScale(const QWidget& widget) {
  const QSizeF size = widget.window()->size();
  return std::min(size.width() / 1366, size.height() / 768) * Look::instance().textScale();
}

QLabel* slideLabel(const QString& text, const QColor& colour, bool isBold, double size) {
  auto* label = new QLabel;
  label->setProperty("relativeSize", size);
  label->setTextFormat(Qt::PlainText);
  label->setText(text);
  label->setWordWrap(true);
  if (colour.isValid()) {
    QPalette colours;
    colours.setColor(QPalette::WindowText, colour);
    label->setPalette(colours);
  }
  if (isBold) {
    QFont font;
    font.setWeight(QFont::DemiBold);
    label->setFont(font);
  }
  return label;
}

QVBoxLayout& addSlideCard(QVBoxLayout& column) {
  auto* card = new QFrame;
  card->setObjectName(QStringLiteral("card"));
  column.addWidget(card);
  return *new QVBoxLayout(card);
}

FittedBox::FittedBox(double pixels, const QString& name, QWidget* parent) : QScrollArea(parent), pixels_(pixels) {
  setAccessibleName(name);
  setFrameShape(QFrame::NoFrame);
  setFocusPolicy(Qt::NoFocus);
  setWidgetResizable(true);
  setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
}

QVBoxLayout& FittedBox::begin() {
  pending_ = new QWidget;
  auto* column = new QVBoxLayout(pending_);
  column->setContentsMargins(0, 0, 0, 0);
  return *column;
}

void FittedBox::finish() {
  const QWidget* focused = window()->focusWidget();
  const bool hadFocus = focused != nullptr && isAncestorOf(focused);
  const QString name = hadFocus ? focused->objectName() : QString();
  if (hadFocus) parentWidget()->setFocus();
  // Later: one of its buttons may be the caller.
  if (QWidget* old = takeWidget()) old->deleteLater();
  setWidget(std::exchange(pending_, nullptr));
  for (QWidget* layer : {viewport(), widget()}) layer->setAutoFillBackground(false);
  fit();
  if (QWidget* same = name.isEmpty() ? nullptr : widget()->findChild<QWidget*>(name); same != nullptr) same->setFocus();
}

void FittedBox::setText(const QString& text, const QColor& colour, bool isBold) {
  begin().addWidget(slideLabel(text, colour, isBold));
  finish();
}

QString FittedBox::text() const {
  QStringList lines;
  for (const QLabel* label : findChildren<QLabel*>()) lines << label->text();
  return lines.join(u'\n');
}

void FittedBox::fit() {
  if (widget() == nullptr) return;
  constexpr int kLeastPixels = 11;
  QLayout& column = *widget()->layout();
  QFont font = Look::instance().words();
  for (int pixels = std::max(kLeastPixels, qRound(pixels_ * slideScale(*this))); pixels >= kLeastPixels; --pixels) {
    font.setPixelSize(pixels);
    widget()->setFont(font);
    for (QLabel* label : widget()->findChildren<QLabel*>()) {
      QFont own = label->font();
      own.setPixelSize(std::max(kLeastPixels, qRound(pixels * label->property("relativeSize").toDouble())));
      label->setFont(own);
    }
    for (const QFrame* card : widget()->findChildren<QFrame*>("card")) {
      card->layout()->setContentsMargins(pixels, pixels * 3 / 4, pixels, pixels * 3 / 4);
      card->layout()->setSpacing(pixels / 2);
      card->layout()->activate();
    }
    column.setSpacing(pixels / 2);
    column.invalidate();
    column.activate();
    const QSize least = column.totalMinimumSize();
    const int needed = column.hasHeightForWidth() ? column.totalHeightForWidth(width()) : least.height();
    if (needed <= height() && least.width() <= width()) return;
  }
}

void FittedBox::resizeEvent(QResizeEvent* event) {
  fit();
  QScrollArea::resizeEvent(event);
}

// The arrow keys belong to the lesson.
void FittedBox::keyPressEvent(QKeyEvent* event) { event->ignore(); }

}  // namespace orrery::gui
