// The rounded button of the window's frame.
#pragma once

#include <cstdint>
#include <functional>

#include <QToolButton>

#include "view/picture.h"

namespace orrery::gui {

// Pixels at the present Look::widgetScale().
int scaledPixels(double pixels);
// Calls `restyle` now and whenever the theme or the scale changes, as long as `owner` exists.
void followLook(QObject& owner, const std::function<void()>& restyle);

// The face and shadow of a card that floats above the stage. The shadow takes 4 pixels to the right and below.
void paintCardFace(QPainter& painter, const QRectF& face);

// Its text is elided where the layout gives it too little room.
class Pill : public QToolButton {
  Q_OBJECT
 public:
  enum class Style : std::uint8_t { outlined, flat, small, tab };

  Pill(const QString& label, Style form, QWidget* parent);
  Pill(QAction* action, Style form, QWidget* parent);

  void setInk(picture::Ink ink);
  // Fills an outlined button, to mark the next thing to do. Underlines a tab, to mark the current one.
  void setPrimary(bool isPrimary);
  bool isPrimary() const { return isPrimary_; }
  // A longer text is wrapped instead of elided. It gets a greater width only if it would need more than three lines,
  // or more than two within an outline.
  void setWrapWidth(int pixels);
  QSize sizeHint() const override;
  QSize minimumSizeHint() const override { return sizeHint().boundedTo({scaledPixels(56), QWIDGETSIZE_MAX}); }

 protected:
  // Return clicks it, because Space starts playback.
  void keyPressEvent(QKeyEvent* event) override;
  void paintEvent(QPaintEvent*) override;

 private:
  QFont labelFont() const;
  int padding() const;

  Style style_;
  bool isPrimary_ = false;
  int wrapWidth_ = 0;  // 0: one line
  picture::Ink ink_ = picture::Ink::text;
};

}  // namespace orrery::gui
