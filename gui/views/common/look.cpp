#include "views/common/look.h"

#include <QApplication>
#include <QLabel>
#include <QPalette>
#include <QProxyStyle>

#include "presentation/theme.h"

namespace orrery::gui {

namespace {

using picture::Ink;

QColor themed(Ink ink, bool dark, std::int64_t index = 0) { return picture::rgb_of({ink, index}, dark); }

// Qt takes any text that looks like HTML for markup. Labels, tool tips and message boxes show titles and file names, so
// they are plain text unless they ask for Qt::RichText and escape what they insert.
class PlainTextStyle final : public QProxyStyle {
 public:
  PlainTextStyle() : QProxyStyle(QStringLiteral("Fusion")) {}

  using QProxyStyle::polish;
  void polish(QWidget* widget) override {
    QProxyStyle::polish(widget);
    auto* label = qobject_cast<QLabel*>(widget);
    if (label != nullptr && label->textFormat() == Qt::AutoText) label->setTextFormat(Qt::PlainText);
  }
};

}  // namespace

Look& Look::instance() {
  static Look look;
  return look;
}

void Look::applyTo(QApplication& application) {
  application_ = &application;
  application.setStyle(new PlainTextStyle);
  restyle();
}

void Look::setDark(bool dark) {
  if (dark == dark_) return;
  dark_ = dark;
  restyle();
  emit changed();
}

void Look::setRoomScale(double scale) { rescale(roomScale_, scale); }
void Look::setPictureScale(double scale) { rescale(pictureScale_, scale); }
void Look::setTextScale(double scale) { rescale(textScale_, scale); }

void Look::rescale(double& scale, double to) {
  if (scale == to) return;
  scale = to;
  restyle();
  emit changed();
}

QColor Look::ground() const { return themed(Ink::ground, dark_); }
QColor Look::panel() const { return themed(Ink::surface, dark_); }
QColor Look::ink() const { return themed(Ink::text, dark_); }
QColor Look::quietInk() const { return themed(Ink::quiet, dark_); }
QColor Look::hairline() const { return themed(Ink::hairline, dark_); }
QColor Look::slow() const { return themed(Ink::slow, dark_); }
QColor Look::of(Standing standing) const { return themed(picture::ink_of(standing), dark_); }
QColor Look::ofOwner(std::int64_t place) const { return themed(Ink::owner, dark_, place); }

QColor Look::of(Tone tone) const {
  return tone == Tone::plain ? ink() : picture::readable(picture::rgb_of({picture::ink_of(tone)}, dark_), dark_);
}

QFont Look::words(double pixels) const {
  QFont font("Inter");
  font.setStyleHint(QFont::SansSerif);
  font.setPixelSize(qRound(pixels * scale()));
  return font;
}

QFont Look::figures(double pixels) const {
  QFont font("JetBrains Mono");
  font.setStyleHint(QFont::Monospace);
  font.setPixelSize(qRound(pixels * scale()));
  return font;
}

void Look::restyle() {
  QPalette palette;
  palette.setColor(QPalette::Window, ground());
  palette.setColor(QPalette::Base, panel());
  palette.setColor(QPalette::AlternateBase, ground());
  palette.setColor(QPalette::Button, panel());
  palette.setColor(QPalette::ToolTipBase, panel());
  for (const QPalette::ColorRole role :
       {QPalette::WindowText, QPalette::Text, QPalette::ButtonText, QPalette::ToolTipText, QPalette::BrightText})
    palette.setColor(role, ink());
  palette.setColor(QPalette::PlaceholderText, quietInk());
  palette.setColor(QPalette::Mid, hairline());
  palette.setColor(QPalette::Highlight, of(Standing::serving).lighter(dark_ ? 55 : 130));
  palette.setColor(QPalette::HighlightedText, ink());
  palette.setColor(QPalette::Link, of(Tone::serving));
  for (const QPalette::ColorRole role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText})
    palette.setColor(QPalette::Disabled, role, quietInk());
  application_->setPalette(palette);
  application_->setFont(words(13 / pictureScale_));
}

}  // namespace orrery::gui
