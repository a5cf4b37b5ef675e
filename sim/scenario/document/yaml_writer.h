// Writes YAML trees in the style of the shipped scenarios. All of Orrery's rules for quoting are here.
#pragma once

#include <string>
#include <string_view>

#include "scenario/document/yaml_tree.h"

namespace orrery {

// One key or value, valid in flow and block style: plain if possible, otherwise in double quotes. Bytes that are not
// UTF-8 become U+FFFD. With `is_literal`, `none` and the booleans of YAML 1.1 also get quotes, so that they stay text.
std::string scalar_yaml(std::string_view text, bool is_literal = false);
// One line that reads back as the same node.
std::string flow_yaml(const YamlNode& node);
// The node as the value of a --set; the inverse of value_node().
std::string override_text(const YamlNode& node);
// Of a map. Each item of a top-level list of maps takes exactly one line.
std::string document_yaml(const YamlNode& root);

}  // namespace orrery
