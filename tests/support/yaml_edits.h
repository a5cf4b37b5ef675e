// Single edits of a YAML text, each as a change of its tree.
#pragma once

#include <string>

#include "scenario/document/yaml_edit.h"
#include "scenario/document/yaml_nodes.h"

namespace orrery::test {

inline EditedText with_value(const std::string& text, const YamlPath& path, const std::string& yaml) {
  const YamlNode value = parse_map("value: " + yaml).value_or(empty_map()).entries.at(0).value;
  return with_edit(text, [&](YamlNode& root) { node_made_at(root, path) = value; });
}

inline EditedText without_key(const std::string& text, const YamlPath& path) {
  return with_edit(text, [&](YamlNode& root) { erase_at(root, path); });
}

inline EditedText with_key(const std::string& text, const YamlPath& path, const std::string& key) {
  return with_edit(text, [&](YamlNode& root) { rename_key(root, path, key); });
}

}  // namespace orrery::test
