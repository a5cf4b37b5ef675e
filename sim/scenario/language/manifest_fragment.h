// Translates the parts of a group's `deployment` that are written as in a Kubernetes manifest (manifest.h).
#pragma once

#include <string>
#include <vector>

#include "scenario/language/fields.h"

namespace orrery {

// The keys of a manifest that may stand in the map with this declared path.
std::vector<std::string_view> manifest_keys(const std::string& path);

// Rewrites each group to declared names. What Kubernetes would refuse is an error. What is not modelled is added to
// `load.unmodelled`.
void translate_manifests(LoadContext& load, YamlNode& root);

}  // namespace orrery
