// Edits a scenario's text until it has a given tree. Only what differs is touched, so comments and layout remain.
#pragma once

#include <string>

#include "scenario/document/yaml_edit.h"

namespace orrery {

// The order of keys counts where it can affect a run, as that of groups and calls does. `path` leads to both nodes.
bool is_same_tree(const YamlNode& a, const YamlNode& b, const YamlPath& path = {});

EditedText with_tree(const std::string& text, const YamlNode& root);

}  // namespace orrery
