// Every action first commits the value that is being typed. Buttons do not take the focus, so leaving a field is not
// enough. Instead, the clicks, keys, drops and closing of the field's window are intercepted before they are delivered.
#pragma once

#include <functional>

#include <QWidget>

namespace orrery::gui {

struct TypedValue {
  // Returns the control whose value is refused, or null. It shows the error, and the action then does not take place.
  std::function<QWidget*()> commit;
  // Escape calls this instead.
  std::function<void()> drop = [] {};
};

// It holds while `owner` is visible.
void commitBeforeActions(QWidget& owner, TypedValue value);
// A click on this button counts as entering a value, and not as an action.
void markAsPartOfField(QWidget& button);

}  // namespace orrery::gui
