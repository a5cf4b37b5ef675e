// Draws the field of a setting. Its control has the setting's path as its object name.
#pragma once

#include "views/parts/drawn_part.h"

namespace orrery::gui {

std::unique_ptr<DrawnPart> makeDrawnField(const screens::Part& part, QWidget& parent, const PartActions& actions);
// Reports the values that are being typed in the view, as leaving their fields would.
void finishEntering(const QWidget& view);

}  // namespace orrery::gui
