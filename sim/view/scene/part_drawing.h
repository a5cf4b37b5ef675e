// Draws one part of a card.
#pragma once

#include "view/scene/sheet.h"

namespace orrery::scene {

// The width at which nothing of it is dropped.
double width_wanted(const Part& part);
// Draws the fullest form that fits at the top of the room, and returns its height; 0 if none fits.
double draw_part(Sheet& sheet, const Part& part, const Rect& room);
Shape& draw_item(Sheet& sheet, const Item& item, const Rect& area);

}  // namespace orrery::scene
