// Applies product presets (patterns/presets.h) to a scenario.
#pragma once

#include <string_view>

#include "patterns/presets.h"
#include "scenario/language/fields.h"
#include "scenario/scenario.h"

namespace orrery {

// The preset that the group's `like` names, or the `like` of one of its sections; nullptr if there is none.
const Preset* preset_named(const YamlNode& group, std::string_view section = {});

// Replaces the products' names for settings, and adds the values that the scenario leaves to its presets. An added
// value has the place of the product setting that it comes from, or else that of the preset's name.
std::vector<Caveat> apply_presets(LoadContext& load, YamlNode& root);

// Translates a value if `parameter` is one of Preset::parameters; any other stays as it is.
std::string without_product_syntax(const Parameter* parameter, const std::string& text);

// What a group with nothing but this preset gets: paths of the preset, and their values.
std::vector<std::pair<std::string_view, std::string>> preset_defaults(const Preset& preset);

}  // namespace orrery
