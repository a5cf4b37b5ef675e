// The places of a scenario's tree that name a group or a fault, so that either can be renamed or removed as a whole.
#pragma once

#include <functional>
#include <string>

#include "scenario/document/yaml_edit.h"

namespace orrery::builder {

// All nodes keep their places. It does not change free text.
void renameGroup(YamlNode& root, const std::string& from, const std::string& to);
// Some settings are free text that may name a group, such as a route. Each is changed if that makes the errors fewer.
void renameInFreeText(YamlNode& root, const std::string& from, const std::string& to,
                      const std::function<std::size_t(const YamlNode& root)>& countErrors);
// Removes the faults, expectations, knobs, figures, places and variants' settings that name it. `system` is unchanged.
void eraseUsesOfGroup(YamlNode& root, const std::string& group);
// Removes the fault and everything that names it.
void eraseFault(YamlNode& root, const std::string& id);

}  // namespace orrery::builder
