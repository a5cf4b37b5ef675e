// Dialogs and menus in the shape of the scene's cards.
#pragma once

class QWidget;

namespace orrery::gui {

// Does nothing to other widgets, or to one that is framed already.
void framePopup(QWidget& widget);

}  // namespace orrery::gui
