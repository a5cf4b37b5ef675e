// What the − and + buttons of a setting do.
#pragma once

#include "editing/setting_field.h"

namespace orrery::gui {

// The field's value with one number moved to the next round value; `direction` is 1 or -1. That number is the first
// that ends at or after `cursor`, which moves to its start. Empty if the value has no such number.
std::string steppedValue(const SettingField& field, int direction, int& cursor);

}  // namespace orrery::gui
