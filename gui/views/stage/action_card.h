// The small card that opens beside a node or link: lines of text, and rows of buttons.
#pragma once

#include <cstdint>

#include <QWidget>

class QVBoxLayout;

namespace orrery::gui {

// Deletes itself when it closes: on Escape, or when the stage is clicked, zoomed, resized or hidden. While it has the
// focus, the mnemonic letter of any of its actions triggers that action.
class ActionCard final : public QWidget {
  Q_OBJECT
 public:
  enum class Style : std::uint8_t { outlined, filled, plain, link };

  // It is a child of `room`, so that a small stage does not clip it. The stage must lie within the room.
  ActionCard(QWidget& room, QWidget& stage);

  // `corner` may be null.
  void addTitle(const QString& title, QAction* corner);
  void addLine(const QString& text, const QColor& colour);
  // An action with a menu opens it. Any other closes the card.
  void addRow(const QList<QAction*>& row, Style style);
  // `target` is in the stage's pixels.
  void showBeside(const QRectF& target, bool takesFocus);

 protected:
  bool event(QEvent* event) override;
  bool eventFilter(QObject* watched, QEvent* event) override;
  bool focusNextPrevChild(bool next) override;
  void closeEvent(QCloseEvent*) override;
  void paintEvent(QPaintEvent*) override;

 private:
  QWidget* makeButton(QAction& action, Style style);
  // What the key does; empty if it is left to the window.
  std::function<void()> responseTo(const QKeyEvent& key);

  QWidget& stage_;
  QVBoxLayout* column_;
  QList<QWidget*> buttons_;
  QWidget* first_ = nullptr;  // gets the focus
  QLineF connector_;
};

}  // namespace orrery::gui
