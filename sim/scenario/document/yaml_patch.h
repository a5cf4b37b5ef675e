// The one writer of edits. It changes a text until it has a given tree, and touches only what differs.
#pragma once

#include <string>

#include "scenario/document/yaml_edit.h"

namespace orrery {

// The order of keys counts where it can affect a run, as that of groups and calls does. `path` leads to both nodes.
bool is_same_tree(const YamlNode& a, const YamlNode& b, const YamlPath& path = {});

// Keeps the layout and all comments, except for the marks of changed values (value_marks.h). An entry or item of `root`
// that still has its place in the text keeps its lines, even under another key. JSON stays JSON.
EditedText with_tree(const std::string& text, const YamlNode& root);

}  // namespace orrery
