// The knobs of a scenario's text: what each stands at, and which part of the text has to change to turn it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/parameters.h"
#include "scenario/document/yaml_edit.h"
#include "scenario/language/settings.h"
#include "scenario/scenario.h"

namespace orrery::editing {

struct KnobValue {
  Knob knob;
  const Parameter* parameter = nullptr;  // nullptr: of a kind that is not known
  std::string value;                     // in the scenario language; empty: nothing says
  bool isGiven = false;                  // by the text; otherwise it is the parameter's default
  std::string missing;                   // what it is a part of and the scenario does without: "breaker"; or empty
};

// Of the text with a variant (empty: none) and overrides applied to it. Nothing where it is no YAML that can be read.
std::optional<std::vector<KnobValue>> knobValues(const std::string& text, const std::vector<Knob>& knobs,
                                                 const std::string& variant, const Overrides& overrides = {});

// A setting's keys with positions from 0 in place of the ids of faults and the numbers of steps.
YamlPath withPositions(const YamlNode& root, YamlPath keys);
// The text's tree with the settings of the variant (empty: none) applied. No value if it is not a YAML map.
std::optional<YamlNode> treeOf(const std::string& text, const std::string& variant);
// Null if the tree has no such group, or its kind is unknown.
const NodeKind* kindOfGroup(const YamlNode& root, const std::string& group);
// The value that the tree gives the setting, under whichever spelling.
std::optional<std::string> givenValue(const YamlNode& root, std::string_view path);

// Gives the setting the value `yaml`, or its default if that is empty, and returns the changed node's path. The change
// is made in the variant if the variant decides the setting. `path` may also be the title, the story, a new call or a
// new fault. After an error, the file is to be dropped.
tl::expected<YamlPath, std::string> setSetting(YamlNode& file, const std::string& variant, std::string_view path,
                                               const std::string& yaml);
// That edit for each path and value in turn. Repeating a value confirms it, and so removes its mark.
EditedText withSettings(const std::string& text, const std::string& variant, const Overrides& changes);
EditedText withSetting(const std::string& text, const std::string& variant, std::string_view path,
                       const std::string& yaml);

}  // namespace orrery::editing
