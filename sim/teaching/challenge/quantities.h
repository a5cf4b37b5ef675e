// Compares the texts of numbers, durations and other quantities. None of these functions reads a file.
#pragma once

#include "scenario/language/settings.h"
#include "teaching/challenge/challenge.h"

namespace orrery::challenge {

bool has_digit(std::string_view text);
// A text whose items are separated by commas, such as the plan of a rollout.
bool is_list(const Parameter& parameter);

// False if the setting is no quantity, or if one of the texts is not a valid value. `low` may be empty. In a list and
// in a range of durations, each number must lie between the two.
bool is_between(const Parameter* declared, const std::string& value, const std::string& low, const std::string& high);
// The value that the tree gives the setting, or else its default.
std::string value_or_default(const YamlNode& tree, const std::string& path, const Setting& setting);
bool is_same_value(const Setting& setting, const std::string& one, const std::string& other);
std::int64_t price_of_change(const OpenSetting& open, const Setting& setting, const std::string& before,
                             const std::string& after);

}  // namespace orrery::challenge
