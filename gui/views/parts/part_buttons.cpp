#include "views/parts/part_buttons.h"

#include <QKeyEvent>
#include <QToolTip>

#include "models/qt_text.h"
#include "views/common/elided_lines.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/shape_painter.h"
#include "views/parts/drawn_part.h"

namespace orrery::gui {

namespace {

// A better remedy can displace a card during the search, so a new card ignores clicks for this long.
// That is longer than a reaction and than a double click.
constexpr int kCardSettlingMs = 700;

QColor faceOfCell(screens::Shade shade) {
  if (shade == screens::Shade::severe) return textColourOf(picture::Ink::refusing);
  return colourOf({inkOf(shade), 0, shade == screens::Shade::plain ? 0.05 : 0.22});
}

}  // namespace

WrappedButton::WrappedButton(double textPixels, int padding, QWidget* parent)
    : QAbstractButton(parent), textPixels_(textPixels), padding_(padding) {
  QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  policy.setHeightForWidth(true);
  setSizePolicy(policy);
  setFocusPolicy(Qt::TabFocus);
  setAttribute(Qt::WA_Hover);
  followLook(*this, [this] { updateGeometry(); });
}

void WrappedButton::setPart(const screens::Part& part) {
  const auto looksOf = [](const screens::Part& one) {
    return std::tie(one.text, one.detail, one.badge, one.shade, one.is_strong, one.is_current);
  };
  const bool hasNewLooks = looksOf(part) != looksOf(part_);
  part_ = part;
  describePart(*this, part);
  setCursor(part.is_enabled() ? Qt::PointingHandCursor : Qt::ArrowCursor);
  if (!hasNewLooks) return;
  setText(withoutMnemonic(qt(part.text)));
  updateGeometry();
  update();
}

QFont WrappedButton::textFont() const { return shapeFont(scaledPixels(textPixels_), part_.is_strong); }

int WrappedButton::heightForWidth(int width) const {
  const QRect room(0, 0, width - 2, 0);
  const QString words = part_.text.empty() ? QStringLiteral(" ") : typeset(qt(part_.text));
  return QFontMetrics(textFont()).boundingRect(room, Qt::TextWordWrap, words).height() + 2 * scaledPixels(padding_);
}

void WrappedButton::paintText(QPainter& painter, Qt::Alignment alignment, const QColor& colour) const {
  painter.setFont(textFont());
  painter.setPen(colour);
  painter.drawText(rect().adjusted(1, 0, -1, 0), static_cast<int>(alignment) | Qt::TextWordWrap,
                   typeset(qt(part_.text)));
}

void WrappedButton::keyPressEvent(QKeyEvent* event) {
  const bool isReturn = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
  isReturn && !event->isAutoRepeat() ? click() : QAbstractButton::keyPressEvent(event);
}

void LinkButton::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.setPen(Look::instance().of(Tone::serving));
  if (hasFocus()) painter.drawRect(rect().adjusted(0, 0, -1, -1));
  paintText(painter, Qt::AlignLeft | Qt::AlignVCenter,
            textColourOf(part().is_enabled() ? picture::Ink::serving : picture::Ink::quiet));
}

CellButton::CellButton(Size size, QWidget* parent)
    : WrappedButton(size == Size::small  ? 8
                    : size == Size::mark ? 13
                                         : 11,
                    size == Size::label ? 5 : 3, parent),
      size_(size) {
  if (size == Size::small) setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

QSize CellButton::sizeHint() const { return QSize(16, 15) * Look::instance().widgetScale(); }

void CellButton::keyPressEvent(QKeyEvent* event) {
  const int key = event->key();
  const QPoint step(key == Qt::Key_Right  ? 1
                    : key == Qt::Key_Left ? -1
                                          : 0,
                    key == Qt::Key_Down ? 1
                    : key == Qt::Key_Up ? -1
                                        : 0);
  step.isNull() ? WrappedButton::keyPressEvent(event) : emit neighbourWanted(step);
}

// The tool tip says what the cell means, and the keyboard needs that too.
void CellButton::focusInEvent(QFocusEvent* event) {
  WrappedButton::focusInEvent(event);
  if (event->reason() == Qt::TabFocusReason) QToolTip::showText(mapToGlobal(rect().bottomLeft()), toolTip(), this);
}

void CellButton::paintEvent(QPaintEvent*) {
  const Look& look = Look::instance();
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(Qt::NoPen);
  if (underMouse() && part().is_enabled()) painter.setPen(look.quietInk());
  if (part().is_current) painter.setPen(QPen(look.ink(), 2));
  if (hasFocus()) painter.setPen(QPen(look.of(Tone::serving), 2));
  painter.setBrush(faceOfCell(part().shade));
  const double inset = painter.pen().style() == Qt::NoPen ? 0 : painter.pen().widthF() / 2;
  painter.drawRoundedRect(QRectF(rect()).adjusted(inset, inset, -inset, -inset), 3, 3);
  paintText(painter, Qt::AlignCenter, part().shade == screens::Shade::severe ? look.panel() : look.ink());
}

CardFrame::CardFrame(QWidget* parent) : QFrame(parent) {
  settling_.setSingleShot(true);
  settling_.start(kCardSettlingMs);
}

void CardFrame::setLooks(screens::Shade shade, bool isCurrent) {
  if (std::tie(shade, isCurrent) == std::tie(shade_, isCurrent_)) return;
  shade_ = shade;
  isCurrent_ = isCurrent;
  update();
}

void CardFrame::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(shade_ == screens::Shade::good ? textColourOf(picture::Ink::good) : Look::instance().hairline());
  if (isCurrent_) painter.setPen(Look::instance().of(Tone::serving));
  if (shade_ != screens::Shade::plain) painter.setBrush(colourOf({inkOf(shade_), 0, 0.07}));
  painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 10, 10);
}

}  // namespace orrery::gui
