// Changes one value of a YAML text, and keeps the rest of the text and all comments. Without Qt.
//
// An edit affects no other value: an alias or merged key on the way is written out first, and so are the aliases of an
// anchor on the way. Every result is parsed and compared with what was intended.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "scenario/yaml_tree.h"

namespace orrery::gui {

// The keys from the root down; of a list, the position of the item from 0.
using YamlPath = std::vector<std::string>;
// The new text, or one line that says why there is none.
using EditedText = tl::expected<std::string, std::string>;

// `yaml` is one value on one line. Missing keys are added at the end of their map.
EditedText withYamlValue(const std::string& text, const YamlPath& path, const std::string& yaml);
// The text stays as it is if it has no such key.
EditedText withoutYamlKey(const std::string& text, const YamlPath& path);

// No value if the text is not a YAML map.
std::optional<YamlNode> yamlRootOf(const std::string& text);
// Null if there is none.
const YamlNode* yamlAt(const YamlNode& root, const YamlPath& path);
// The text as one YAML scalar: plain if possible, otherwise quoted.
std::string yamlScalar(std::string_view text);
// The node on one line, with quotes where they are needed.
std::string flowYaml(const YamlNode& node);

}  // namespace orrery::gui
