// Suggests the whole path of a setting for one that leaves out keys, such as `api.workers` or `user.timeout`.
#pragma once

#include <string>
#include <string_view>

#include "scenario/document/yaml_tree.h"

namespace orrery {

// "did you mean 'system.api.workers'?"; empty if no keys in front of the path, or among its first keys, complete it.
std::string path_hint(const YamlNode& root, std::string_view path);

}  // namespace orrery
