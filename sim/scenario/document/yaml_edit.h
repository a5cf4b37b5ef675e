// An edit is a function that changes a YAML tree. These are its elementary steps, and with_edit() applies it to a text.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

#include "scenario/document/yaml_tree.h"

namespace orrery {

// The keys from the root down; of a list, the position of the item from 0.
using YamlPath = std::vector<std::string>;
// The new text, or one line that says why there is none.
using EditedText = tl::expected<std::string, std::string>;

inline constexpr std::string_view kNotYaml = "the text is not valid YAML: fix its errors first";

// Parses the text, edits its tree, and writes that back with with_tree().
EditedText with_edit(const std::string& text, const std::function<void(YamlNode& root)>& edit);
// Two frequent edits: one gives a path a single value, and one appends an item to the list at a top-level key.
EditedText with_text_at(const std::string& text, const YamlPath& path, std::string value);
EditedText with_item(const std::string& text, const std::string& key, const YamlNode& item);

// Null if there is none.
const YamlNode* yaml_at(const YamlNode& root, const YamlPath& path);
YamlNode* yaml_at(YamlNode& root, const YamlPath& path);
// Missing keys are added at the end of their maps. A single value on the way, or a list without that item, becomes a
// map.
YamlNode& node_made_at(YamlNode& root, std::span<const std::string> keys);
// Removes an entry or an item. False if there is none.
bool erase_at(YamlNode& root, const YamlPath& path);
// The same, but the last item of a list takes the list's key with it.
void erase_item(YamlNode& root, YamlPath path);
// The entry keeps its position and its comments. False if there is none, or if another entry has the new key.
bool rename_key(YamlNode& root, const YamlPath& path, const std::string& key);
// Adds the list if it is missing. False if the key has another kind of value.
bool append_item(YamlNode& map, std::string_view key, YamlNode item);

}  // namespace orrery
