// A column of texts and controls in the largest type that fits.
#pragma once

#include <QScrollArea>

class QLabel;
class QVBoxLayout;

namespace orrery::gui {

// Pixels per pixel of a 1366x768 screen, times the user's text size.
double slideScale(const QWidget& widget);
// Plain text that wraps, in `size` times the type of its box.
QLabel* slideLabel(const QString& text, const QColor& colour = {}, bool isBold = false, double size = 1);
// Adds a card to the column, and returns the card's own column.
QVBoxLayout& addSlideCard(QVBoxLayout& column);

// Scrolls only if the smallest type does not fit.
class FittedBox : public QScrollArea {
 public:
  // `pixels` is the largest type, at slideScale() 1.
  FittedBox(double pixels, const QString& name, QWidget* parent);

  // Replaces the content. The caller fills the column and then calls finish(). The keyboard focus moves to the new
  // widget that has the object name of the old one.
  QVBoxLayout& begin();
  void finish();
  void setText(const QString& text, const QColor& colour = {}, bool isBold = false);
  // Of all labels, one a line.
  QString text() const;

 protected:
  void resizeEvent(QResizeEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;

 private:
  void fit();

  double pixels_;
  QWidget* pending_ = nullptr;
};

}  // namespace orrery::gui
