// The settings in which two scenarios differ.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenario/document/yaml_tree.h"

namespace orrery::editing {

inline constexpr std::string_view kFaultPathPrefix = "faults.";

struct SettingDifference {
  std::string path;
  std::optional<YamlNode> before, after;  // nothing: the text does not give it
};

// A difference in the words of the settings cards.
struct DifferenceWords {
  std::string part, setting, before, after;  // "service", "workers", "1", "4"
};
DifferenceWords wordsOf(const SettingDifference& change, const YamlNode& root);
// A map loses its braces and colons: "consecutive 3, max_ejected 50%".
std::string valueWords(const YamlNode& value);

// Between two texts with the same groups, as the variant (empty: none) has them. A fault counts as one setting.
std::vector<SettingDifference> settingDifferences(const std::string& before, const std::string& after,
                                                  const std::string& variant);
// The same for the trees of two scenarios.
std::vector<SettingDifference> treeDifferences(const YamlNode& before, const YamlNode& after);

}  // namespace orrery::editing
