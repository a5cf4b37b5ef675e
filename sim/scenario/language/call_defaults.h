// The policies that a scenario gives to all its calls. They are written into the YAML tree before it is read.
#pragma once

#include "scenario/language/fields.h"

namespace orrery {

inline constexpr std::string_view kCallDefaults = "call_defaults";

// Checks the defaults, and adds to each call those that it does not set. An added value keeps its place in the file.
// Manifests must be translated.
void apply_call_defaults(LoadContext& load, YamlNode& root);

// What the defaults give to system.GROUP.calls.TARGET.POLICY, in declared names. Nothing for any other path.
std::optional<YamlNode> inherited_policy(const YamlNode& root, std::string_view path);

}  // namespace orrery
