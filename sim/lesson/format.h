// The keys of a lesson file, declared once for validation and the JSON Schema.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenario/diagnostics.h"
#include "scenario/yaml_tree.h"

namespace orrery::lesson {

// Reports unknown and missing keys, and values of the wrong form. Code that reads the tree afterwards relies on it.
void check_format(const YamlNode& root, Reporter& reporter);
std::string schema_text();

// The value of a key; nullptr if it is absent.
const YamlNode* child(const YamlNode& map, std::string_view key);
// The text of a key; empty if it is absent.
std::string text_at(const YamlNode& map, std::string_view key);
// The items of a list, or a single value as a list of one.
std::vector<const YamlNode*> items_at(const YamlNode& map, std::string_view key);

}  // namespace orrery::lesson
