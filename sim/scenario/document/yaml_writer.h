// Builds and edits YAML trees, and writes them in the style of the shipped scenarios.
#pragma once

#include <string>
#include <string_view>

#include "scenario/yaml_tree.h"

namespace orrery::fuzz {

YamlNode text_node(std::string text);
// Flow YAML if the text begins with a bracket, as for --set; otherwise one text.
YamlNode value_node(std::string_view text);
// Of a map: the text at the key; empty if there is none.
std::string text_at(const YamlNode& map, std::string_view key);
// A new key goes before `before`, or last if there is no such key.
void put(YamlNode& map, std::string_view key, YamlNode value, std::string_view before = {});
void erase(YamlNode& map, std::string_view key);

// One line that reads back as the same node.
std::string flow_yaml(const YamlNode& node);
// Of a map. Each item of a top-level list of maps takes exactly one line.
std::string document_yaml(const YamlNode& root);

}  // namespace orrery::fuzz
