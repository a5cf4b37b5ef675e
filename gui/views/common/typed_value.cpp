#include "views/common/typed_value.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QToolTip>
#include <QWindow>

namespace orrery::gui {

namespace {

constexpr const char* kPartOfField = "isPartOfField";

// The user must be able to reach and change any field, because a value can conflict with another one.
bool isForEntering(const QWidget* widget) {
  for (; widget != nullptr; widget = widget->parentWidget())
    for (const QMetaObject* type :
         {&QLineEdit::staticMetaObject, &QAbstractSpinBox::staticMetaObject, &QComboBox::staticMetaObject,
          &QCheckBox::staticMetaObject, &QPlainTextEdit::staticMetaObject, &QScrollBar::staticMetaObject})
      if (type->cast(widget) != nullptr || widget->property(kPartOfField).toBool()) return true;
  return false;
}

bool isModifierOrTab(int key) {
  return (key >= Qt::Key_Shift && key <= Qt::Key_ScrollLock) || key == Qt::Key_AltGr || key == Qt::Key_Tab ||
         key == Qt::Key_Backtab;
}

class ActionGate final : public QObject {
 public:
  ActionGate(QWidget& owner, TypedValue value) : QObject(&owner), owner_(owner), value_(std::move(value)) {
    qApp->installEventFilter(this);
  }

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override {
    switch (event->type()) {
      case QEvent::MouseButtonPress:
      case QEvent::MouseButtonDblClick:
        if (!isInWindow(watched)) return false;
        clicked_ = isForEntering(targetOf(*watched, static_cast<QMouseEvent&>(*event))) ? nullptr : refusedControl();
        return clicked_ != nullptr;
      // A tool tip would vanish with the release.
      case QEvent::MouseButtonRelease: return isInWindow(watched) && pointAt(std::exchange(clicked_, nullptr), *event);
      case QEvent::Shortcut:
        return isInWindow(QApplication::activeWindow()) &&
               onKey(static_cast<QShortcutEvent&>(*event).key()[0].key(), *event);
      case QEvent::KeyPress: {
        const int key = static_cast<QKeyEvent&>(*event).key();
        return watched->isWidgetType() && isInWindow(watched) && !isModifierOrTab(key) &&
               !isForEntering(owner_.window()->focusWidget()) && onKey(key, *event);
      }
      case QEvent::ContextMenu:
        return watched->isWidgetType() && isInWindow(watched) && !isForEntering(static_cast<QWidget*>(watched)) &&
               pointAt(refusedControl(), *event);
      case QEvent::Drop: return isInWindow(watched) && pointAt(refusedControl(), *event);
      case QEvent::Close: return watched == owner_.window() && pointAt(refusedControl(), *event);
      default: return false;
    }
  }

 private:
  // Qt delivers a click to the QWindow first, which is before it moves the focus.
  bool isInWindow(const QObject* receiver) const {
    if (receiver == nullptr) return false;
    const auto* widget = qobject_cast<const QWidget*>(receiver);
    return widget != nullptr ? widget->window() == owner_.window() : receiver == owner_.window()->windowHandle();
  }

  const QWidget* targetOf(QObject& receiver, const QMouseEvent& press) const {
    return receiver.isWidgetType() ? static_cast<QWidget*>(&receiver) : owner_.window()->childAt(press.pos());
  }

  QWidget* refusedControl() const { return owner_.isVisible() ? value_.commit() : nullptr; }

  bool onKey(int key, QEvent& event) const {
    if (key != Qt::Key_Escape) return pointAt(refusedControl(), event);
    value_.drop();
    return false;
  }

  // Refuses the event, unless there is no control.
  static bool pointAt(QWidget* refused, QEvent& event) {
    if (refused == nullptr) return false;
    // An ignored event of another type would go on to the parent.
    event.setAccepted(event.type() != QEvent::Close);
    refused->setFocus(Qt::TabFocusReason);
    QToolTip::showText(refused->mapToGlobal(QPoint(0, -5 * refused->height() / 2)),
                       tr("Correct this value first, or press Escape to drop it."), refused);
    return true;
  }

  QWidget& owner_;
  TypedValue value_;
  QPointer<QWidget> clicked_;  // the control for which the present click is refused
};

}  // namespace

void commitBeforeActions(QWidget& owner, TypedValue value) { new ActionGate(owner, std::move(value)); }

void markAsPartOfField(QWidget& button) { button.setProperty(kPartOfField, true); }

}  // namespace orrery::gui
