// Qt lets a hidden widget take the focus, and then sends it all keys.
#pragma once

#include <functional>

#include <QWidget>

namespace orrery::gui {

// If a hidden widget of the window has the focus once the event loop is reached, the widget that had it before gets it
// back. If that is hidden or gone too, `focusPage` is called.
void keepFocusVisible(QWidget& window, std::function<void()> focusPage);

}  // namespace orrery::gui
