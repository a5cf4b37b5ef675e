// Values of a setting that a mouse can choose.
#pragma once

#include "scenario/editing/setting_field.h"

namespace orrery::editing {

// The field's value with one number moved to the next round value; `direction` is 1 or -1. That number is the first
// that ends at or after `cursor`, which moves to its start. Empty if the value has no such number.
std::string steppedValue(const SettingField& field, int direction, int& cursor);

// The points of such a distribution depend on each other, so a step or a variation scales them all.
bool isPercentiles(std::string_view value);
// Each number times the factor, with three significant digits.
std::string scaledNumbers(std::string value, double factor);

// The values that the help of a text setting quotes, if its default is among them. They are words, even if they begin
// with a digit.
std::vector<std::string> suggestedWords(const Parameter& parameter);

}  // namespace orrery::editing
