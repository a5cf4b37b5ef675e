// Compares the texts of numbers, durations and other quantities. None of these functions reads a file.
#pragma once

#include "scenario/language/settings.h"

namespace orrery::challenge {

// False if the setting is no quantity, or if one of the texts is not a valid value. `low` may be empty.
bool is_between(const Parameter* declared, const std::string& value, const std::string& low, const std::string& high);
// The value that the tree gives the setting, or else its default.
std::string value_or_default(const YamlNode& tree, const std::string& path, const Setting& setting);
// Whether `other` only spells the setting in another way: as 1000ms for 1s, or by writing out its default.
bool is_same_value(const YamlNode& tree, const YamlNode& other, const std::string& path);

}  // namespace orrery::challenge
