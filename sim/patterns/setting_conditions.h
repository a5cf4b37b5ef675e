// Settings that have an effect only together with certain others.
#pragma once

#include <span>
#include <string_view>

namespace orrery {

struct SettingCondition {
  std::string_view kinds;     // separated by spaces
  std::string_view settings;  // the same; a section stands for everything in it
  // Alternatives, separated by " or ": `PATH: A|B`; `PATH` if it must be set, and be neither none, false nor 0;
  // `calls`; `instances` if there must be several; `a KIND` if such a group must use this one.
  // Empty if the kind never uses the setting.
  std::string_view needs;
};

std::span<const SettingCondition> setting_conditions();

}  // namespace orrery
