// The places of a scenario's text that name a group or a fault, so that either can be renamed or removed as a whole.
#pragma once

#include <functional>
#include <string>

#include "scenario/document/yaml_edit.h"

namespace orrery::builder {

// Some settings are free text that may name a group, such as a route. With `countErrors`, each of these is changed too
// if that makes the errors fewer.
EditedText withGroupRenamed(const std::string& text, const std::string& from, const std::string& to,
                            const std::function<std::size_t(const std::string& text)>& countErrors = {});
// The same in a tree, whose nodes keep their places. It does not change free text.
void renameGroup(YamlNode& root, const std::string& from, const std::string& to);
// Without the faults, expectations, knobs, figures, places and variants' settings that name it. `system` is unchanged.
EditedText withoutUsesOfGroup(const std::string& text, const std::string& group);
// Without the fault and everything that names it.
EditedText withoutFault(const std::string& text, const std::string& id);
// The last item of a list takes the list's key with it.
EditedText withoutItem(const std::string& text, YamlPath path);

}  // namespace orrery::builder
