// Turns changed settings into a variant, so that the scenario compares them with the earlier values.
#pragma once

#include <string>
#include <vector>

#include "scenario/document/yaml_edit.h"
#include "scenario/editing/setting_differences.h"

namespace orrery::gui {

// The names of the text's groups and links.
std::vector<std::string> structureOf(const std::string& text);
// A free id for a variant with this title.
std::string variantIdFor(const std::string& text, const std::string& title);
// `variant` gets the earlier values back, and a new variant runs as `variant` does now. A scenario without variants
// also gets one for the earlier values.
EditedText withVariant(const std::string& text, const std::string& variant, const std::string& title,
                       const std::vector<editing::SettingDifference>& changes);

}  // namespace orrery::gui
