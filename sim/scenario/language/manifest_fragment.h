// Translates the parts of a group's `deployment` that are written as in a Kubernetes manifest (manifest.h).
#pragma once

#include <string>
#include <vector>

#include "scenario/language/fields.h"

namespace orrery {

struct Caveat;

// The keys of a manifest that may stand in the map with this declared path.
std::vector<std::string_view> manifest_keys(const std::string& path);

// Rewrites each group to declared names. A key of a manifest that has no meaning here causes a warning or an error.
// What is only approximated is added to `load.approximations`.
void translate_manifests(LoadContext& load, YamlNode& root);

// The approximations that still apply to the translated scenario, after its variant and overrides.
std::vector<Caveat> manifest_caveats(const LoadContext& load, const YamlNode& root);

}  // namespace orrery
