// Turns changed settings into a variant, so that the scenario compares them with the earlier values.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenario/document/yaml_edit.h"

namespace orrery::gui {

struct SettingDifference {
  std::string path;
  std::optional<YamlNode> before, after;  // nothing: the text does not give it
};

// A difference in the words of the settings cards.
struct DifferenceWords {
  std::string part, setting, before, after;  // "service", "workers", "1", "4"
};
DifferenceWords wordsOf(const SettingDifference& change, const YamlNode& root);

// The names of the text's groups and links.
std::vector<std::string> structureOf(const std::string& text);
// Between two texts with the same groups, as the variant (empty: none) has them. A fault counts as one setting.
std::vector<SettingDifference> settingDifferences(const std::string& before, const std::string& after,
                                                  const std::string& variant);
// A free id for a variant with this title.
std::string variantIdFor(const std::string& text, const std::string& title);
// `variant` gets the earlier values back, and a new variant runs as `variant` does now. A scenario without variants
// also gets one for the earlier values.
EditedText withVariant(const std::string& text, const std::string& variant, const std::string& title,
                       const std::vector<SettingDifference>& changes);

}  // namespace orrery::gui
