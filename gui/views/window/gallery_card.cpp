#include "views/window/gallery_card.h"

#include <QBoxLayout>

#include "views/common/elided_lines.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {
namespace {

constexpr int kGalleryPadding = 18, kGalleryLine = 20, kGalleryLinks = 22;

}  // namespace

GalleryCard::GalleryCard(const QString& title, const QString& about, const picture::Diagram* diagram, QWidget* parent)
    : QAbstractButton(parent), diagram_(diagram) {
  setAccessibleName(title);
  setAccessibleDescription(about.simplified());
  setCursor(Qt::PointingHandCursor);
  setAttribute(Qt::WA_Hover);
}

void GalleryCard::addLink(const QString& label, const std::function<void()>& act) {
  auto* link = new Pill(label, Pill::Style::flat, this);
  link->setInk(layout() == nullptr ? picture::Ink::serving : picture::Ink::quiet);
  link->setAccessibleDescription(accessibleName());
  link->setAttribute(Qt::WA_TransparentForMouseEvents, !act);
  link->setFocusPolicy(act ? Qt::TabFocus : Qt::NoFocus);
  if (act) connect(link, &Pill::clicked, this, act);
  if (layout() == nullptr) setLayout(new QHBoxLayout);
  layout()->setContentsMargins(scaledPixels(8), 0, 0, 8);
  layout()->setSpacing(0);
  layout()->setAlignment(Qt::AlignLeft | Qt::AlignBottom);
  layout()->addWidget(link);
}

QFont GalleryCard::fontOf(bool isTitle) const {
  return shapeFont(scaledPixels(isPattern_ ? (isTitle ? 18 : 15) : (isTitle ? 15 : 14)), isTitle);
}

QStringList GalleryCard::lines(bool isTitle, int cardWidth) const {
  return linesWithin(isTitle ? accessibleName() : accessibleDescription(), fontOf(isTitle),
                     QSizeF(cardWidth - 2 * scaledPixels(kGalleryPadding), scaledPixels(4 * kGalleryLine)));
}

// The patterns' pictures shrink in a low window, so that two rows of them and one of tiles fit.
int GalleryCard::pictureHeight(int cardWidth) const {
  if (diagram_ == nullptr) return 0;
  if (!isPattern_) return qRound(0.565 * cardWidth);
  const int room = window()->height() - parentWidget()->parentWidget()->mapTo(window(), QPoint()).y();
  return std::min(qRound(0.55 * cardWidth), std::max(scaledPixels(96), room / 2 - scaledPixels(180)));
}

int GalleryCard::heightForWidth(int cardWidth) const {
  const auto count = static_cast<int>(lines(true, cardWidth).size() + lines(false, cardWidth).size());
  return pictureHeight(cardWidth) + scaledPixels(31 + kGalleryLine * count + (layout() != nullptr ? kGalleryLinks : 0));
}

void GalleryCard::paintEvent(QPaintEvent*) {
  const Look& look = Look::instance();
  const double padding = scaledPixels(kGalleryPadding), line = scaledPixels(kGalleryLine);
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(underMouse() ? look.quietInk() : look.hairline());
  if (hasFocus()) painter.setPen(QPen(look.of(Tone::serving), 2));
  painter.setBrush(look.panel());
  const double inset = hasFocus() ? 1 : 0.5;
  painter.drawRoundedRect(QRectF(rect()).adjusted(inset, inset, -inset, -inset), 14, 14);
  QRectF area(padding, scaledPixels(14), width() - 2 * padding, pictureHeight(width()) - 12);
  if (diagram_ != nullptr) {
    const picture::Diagram& shown = diagram_->shapes.empty() ? *placeholder_ : *diagram_;
    paintShapes(painter, shown.shapes, fittedMapping(shown, area));
    if (&shown != diagram_) painter.fillRect(area, colourOf({picture::Ink::surface, 0, 0.55}));
  }
  area = {area.left(), area.top() + pictureHeight(width()), area.width(), line};
  for (const bool isTitle : {true, false}) {
    painter.setFont(fontOf(isTitle));
    painter.setPen(isTitle ? look.ink() : look.quietInk());
    for (const QString& one : lines(isTitle, width())) {
      painter.drawText(area, Qt::AlignVCenter | Qt::TextDontClip, one);
      area.translate(0, line);
    }
    area.translate(0, 3);
  }
}

}  // namespace orrery::gui
