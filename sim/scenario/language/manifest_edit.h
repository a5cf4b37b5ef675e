// Changes a setting of a group that is written as a Kubernetes manifest, and keeps all other keys.
#pragma once

#include <string>

#include "scenario/document/yaml_tree.h"

namespace orrery {

// Gives the declared `path` of the group the value, or removes it if `value` is null. Every other setting of every
// group keeps its value. A setting stays where the manifest has it, and a new one gets the key that Kubernetes has for
// it, unless Kubernetes would refuse the value. Returns false, and changes nothing, if the value simply belongs at the
// declared keys.
bool change_manifest(YamlNode& system, const std::string& group, const std::string& path, const YamlNode* value);

// Whether a group with this `deployment` would get its `count` from there.
bool has_replicas(const YamlNode& deployment);

}  // namespace orrery
