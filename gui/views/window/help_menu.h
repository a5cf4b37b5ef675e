// Entries of the menu Help.
#pragma once

class QWidget;

namespace orrery::gui {

// Opens the manual in the user's browser. If that fails, a message says where the manual is.
void showManual(QWidget& window);
void showAbout(QWidget& window);

}  // namespace orrery::gui
