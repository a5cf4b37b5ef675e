// The nested sections of a product's configuration, such as Envoy's `retry_policy`. A preset names a setting in a
// section by its dotted path. A section can be a map, or a list whose first item is that map.
#pragma once

#include <string>
#include <vector>

#include "patterns/presets.h"
#include "scenario/language/fields.h"

namespace orrery {

// Replaces each section in `map` by entries with dotted keys, and by the value true or false under its own key. Keys
// that the preset lacks are refused. In a call, a policy keeps its meaning even if a section has the same name.
void flatten_product_sections(LoadContext& load, const Preset& preset, const std::string& group, YamlNode& map,
                              bool is_call);

// The keys that lead to the setting in `map`, under any of its names; empty if it is absent. Items count from 1.
std::vector<std::string> written_keys(const Preset& preset, const ProductSetting& setting, const YamlNode& map);

}  // namespace orrery
