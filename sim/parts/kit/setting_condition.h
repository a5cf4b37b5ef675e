// Settings that have an effect only together with certain others.
#pragma once

#include <string_view>

namespace orrery {

struct GroupSpec;

struct SettingCondition {
  std::string_view settings;  // separated by spaces; a section stands for everything in it
  // Alternatives, separated by " or ": `PATH: A|B`; `PATH` if it must be set, and be neither none, false nor 0;
  // `calls`; `instances` or `replicas` if there must be several; `kind: KIND`; `a KIND` if such a group must use this
  // one; `a caller with PATH`; `a process with PATH`. Empty if the kind never uses the setting.
  std::string_view needs;
};

// Whether the group, or another one in its process, has the setting.
bool process_has(const GroupSpec& group, std::string_view path);
bool meets_needs(const GroupSpec& group, std::string_view needs);
// Whether the group meets all of its kind's conditions on the setting.
bool setting_has_effect(const GroupSpec& group, std::string_view setting);

}  // namespace orrery
