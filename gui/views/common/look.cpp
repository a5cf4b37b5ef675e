#include "views/common/look.h"

#include <QApplication>
#include <QFileInfo>
#include <QLabel>
#include <QMetaEnum>
#include <QProxyStyle>

#include "view/theme.h"
#include "views/common/popup_frame.h"

namespace orrery::gui {

namespace {

using picture::Ink;

QColor themed(Ink ink, bool dark, std::int64_t index = 0) { return picture::rgb_of({ink, index}, dark); }

// What a style sheet cannot declare.
class BaseStyle final : public QProxyStyle {
 public:
  BaseStyle() : QProxyStyle(QStringLiteral("Fusion")) {}

  using QProxyStyle::polish;
  void polish(QWidget* widget) override {
    QProxyStyle::polish(widget);
    framePopup(*widget);
    // Qt takes any text that looks like HTML for markup. Labels, tool tips and message boxes show titles and file
    // names, so they are plain text unless they ask for Qt::RichText and escape what they insert.
    auto* label = qobject_cast<QLabel*>(widget);
    if (label != nullptr && label->textFormat() == Qt::AutoText) label->setTextFormat(Qt::PlainText);
  }

  int styleHint(StyleHint hint, const QStyleOption* option, const QWidget* widget,
                QStyleHintReturn* data) const override {
    if (hint == SH_UnderlineShortcut) return QApplication::keyboardModifiers().testFlag(Qt::AltModifier);
    return QProxyStyle::styleHint(hint, option, widget, data);
  }

  // The aliases in style/style.qrc choose the icons that are replaced.
  QIcon standardIcon(StandardPixmap icon, const QStyleOption* option, const QWidget* widget) const override {
    const QString file = QStringLiteral(":/style/%1").arg(QMetaEnum::fromType<StandardPixmap>().valueToKey(icon));
    return QFileInfo(file).isFile() ? QIcon(file) : QProxyStyle::standardIcon(icon, option, widget);
  }
};

}  // namespace

Look& Look::instance() {
  static Look look;
  return look;
}

void Look::applyTo(QApplication& application) {
  application_ = &application;
  QApplication::setAttribute(Qt::AA_UseStyleSheetPropagationInWidgetStyles);
  application.setStyle(new BaseStyle);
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
  application_->setFont(words(13 / pictureScale_));
  emit changed();
}

QColor Look::ground() const { return themed(Ink::ground, dark_); }
QColor Look::panel() const { return themed(Ink::surface, dark_); }
QColor Look::ink() const { return themed(Ink::text, dark_); }
QColor Look::quietInk() const { return themed(Ink::quiet, dark_); }
QColor Look::hairline() const { return themed(Ink::hairline, dark_); }
QColor Look::of(Standing standing) const { return themed(picture::ink_of(standing), dark_); }
QColor Look::ofOwner(std::int64_t place) const { return themed(Ink::owner, dark_, place); }

QColor Look::of(Tone tone) const {
  return tone == Tone::plain ? ink() : picture::readable(picture::rgb_of({picture::ink_of(tone)}, dark_), dark_);
}

QColor Look::tint(Tone tone) const { return picture::tint_of(picture::rgb_of({picture::ink_of(tone)}, dark_), dark_); }

QFont Look::words(double pixels) const {
  QFont font("Inter");
  font.setStyleHint(QFont::SansSerif);
  font.setPixelSize(qRound(pixels * scale()));
  return font;
}

QFont Look::heading(double pixels) const {
  QFont font = words(pixels / pictureScale_);
  font.setWeight(QFont::DemiBold);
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
  for (const auto role : {QPalette::Window, QPalette::AlternateBase}) palette.setColor(role, ground());
  for (const auto role : {QPalette::Base, QPalette::Button, QPalette::ToolTipBase}) palette.setColor(role, panel());
  for (const QPalette::ColorRole role :
       {QPalette::WindowText, QPalette::Text, QPalette::ButtonText, QPalette::ToolTipText, QPalette::BrightText})
    palette.setColor(role, ink());
  for (const auto role : {QPalette::PlaceholderText, QPalette::Shadow}) palette.setColor(role, quietInk());
  palette.setColor(QPalette::Dark, hairline().lighter(dark_ ? 150 : 89));
  palette.setColor(QPalette::Mid, hairline());
  palette.setColor(QPalette::Highlight, tint(Tone::serving));
  palette.setColor(QPalette::HighlightedText, ink());
  palette.setColor(QPalette::Link, of(Tone::serving));
  for (const QPalette::ColorRole role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText})
    palette.setColor(QPalette::Disabled, role, quietInk());
  application_->setPalette(palette);
  application_->setFont(words(13 / pictureScale_));
  // A style sheet reads the palette only when it is set.
  application_->setStyleSheet(QStringLiteral("file:///:/style/widgets.qss"));
}

}  // namespace orrery::gui
