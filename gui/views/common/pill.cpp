#include "views/common/pill.h"

#include <utility>

#include <QKeyEvent>

#include "models/qt_text.h"
#include "views/common/look.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {

int scaledPixels(double pixels) { return qRound(pixels * Look::instance().widgetScale()); }

void followLook(QObject& owner, const std::function<void()>& restyle) {
  restyle();
  QObject::connect(&Look::instance(), &Look::changed, &owner, restyle);
}

void paintCardFace(QPainter& painter, const QRectF& face) {
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(Qt::NoPen);
  painter.setBrush(QColor(0, 0, 0, 18));
  painter.drawRoundedRect(face.translated(3, 4), 12, 12);
  painter.setPen(colourOf({picture::Ink::quiet, 0, 0.6}));
  painter.setBrush(Look::instance().panel());
  painter.drawRoundedRect(face, 12, 12);
}

Pill::Pill(const QString& label, Style form, QWidget* parent) : QToolButton(parent), style_(form) {
  setText(withoutMnemonic(label));
  setFocusPolicy(Qt::TabFocus);
  setPopupMode(InstantPopup);
  setCursor(Qt::PointingHandCursor);
  setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
  followLook(*this, [this] { updateGeometry(); });
}

Pill::Pill(QAction* action, Style form, QWidget* parent) : Pill(QString(), form, parent) { setDefaultAction(action); }

void Pill::setInk(picture::Ink ink) {
  ink_ = ink;
  update();
}

void Pill::setPrimary(bool isPrimary) {
  if (std::exchange(isPrimary_, isPrimary) != isPrimary) update();
}

QFont Pill::labelFont() const {
  QFont type = shapeFont(scaledPixels(style_ == Style::small ? 12 : style_ == Style::flat ? 14 : 13), false);
  type.setWeight(style_ == Style::outlined ? QFont::Medium : QFont::Normal);
  return type;
}

int Pill::padding() const { return scaledPixels(style_ == Style::small ? 4 : style_ == Style::outlined ? 13 : 9); }

void Pill::setWrapWidth(int pixels) {
  if (std::exchange(wrapWidth_, pixels) != pixels) updateGeometry();
}

QSize Pill::sizeHint() const {
  const int linesMax = style_ == Style::outlined ? 2 : 3;
  const QFontMetrics metrics(labelFont());
  for (int width = wrapWidth_; width > 0 && width < metrics.horizontalAdvance(text()); width += scaledPixels(20))
    if (const QSize wrapped = metrics.boundingRect(QRect(0, 0, width, 0), Qt::TextWordWrap, text()).size();
        wrapped.height() < (linesMax + 0.5) * metrics.lineSpacing())
      return {wrapped.width() + 2 + 2 * padding(), wrapped.height() + (style_ == Style::outlined ? 4 : 0)};
  const int content =
      icon().isNull() ? QFontMetrics(labelFont()).size(Qt::TextShowMnemonic, text()).width() + 2 : scaledPixels(16);
  return {content + 2 * padding(), scaledPixels(style_ == Style::small ? 22 : 28)};
}

void Pill::keyPressEvent(QKeyEvent* event) {
  const bool isReturn = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
  isReturn && !event->isAutoRepeat() ? click() : QToolButton::keyPressEvent(event);
}

void Pill::paintEvent(QPaintEvent*) {
  const Look& look = Look::instance();
  const bool isOutlined = style_ == Style::outlined, isFilled = isOutlined && (isChecked() || isPrimary_);
  QPainter painter(this);
  painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
  painter.setOpacity(isEnabled() ? 1 : 0.5);
  painter.setPen(isOutlined && !isFilled ? QPen(look.hairline()) : QPen(Qt::NoPen));
  if (hasFocus()) painter.setPen(QPen(look.of(Tone::serving), 2));
  if (isOutlined) painter.setBrush(look.panel());
  // Qt sends no leave event while the button's menu is open.
  const bool isHovered = underMouse() && rect().contains(mapFromGlobal(QCursor::pos()));
  if (isFilled || isChecked() || isDown() || isHovered) painter.setBrush(isFilled ? look.ink() : look.hairline());
  const double inset = hasFocus() ? 1 : 0.5;
  painter.drawRoundedRect(QRectF(rect()).adjusted(inset, inset, -inset, -inset), scaledPixels(7), scaledPixels(7));
  const QRect inside = rect().adjusted(padding(), 0, -padding(), 0);
  if (!icon().isNull()) {
    painter.setOpacity(0.6);
    return icon().paint(&painter, inside);
  }
  painter.setFont(labelFont());
  painter.setPen(isFilled ? look.panel() : textColourOf(ink_));
  if (style_ == Style::tab && isPrimary_) painter.fillRect(inside.adjusted(0, height() - 2, 0, 0), look.ink());
  if (style_ == Style::tab && !isPrimary_) painter.setPen(look.quietInk());
  if (wrapWidth_ > 0)
    return painter.drawText(inside, Qt::AlignVCenter | Qt::TextWordWrap | Qt::TextShowMnemonic, text());
  painter.drawText(inside, Qt::AlignCenter | Qt::TextShowMnemonic,
                   painter.fontMetrics().elidedText(text(), Qt::ElideRight, inside.width(), Qt::TextShowMnemonic));
}

}  // namespace orrery::gui
