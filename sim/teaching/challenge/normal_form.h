// Two scenarios have the same normal form if the loader makes the same settings of them. So designs are compared by
// their values, and never by their spelling. Any tree has a normal form, and no function here reads a file.
#pragma once

#include <string>

#include "base/core/parameters.h"
#include "scenario/document/yaml_tree.h"

namespace orrery::challenge {

// The tree as the loader prepares it: with declared names in place of a manifest's, and with the values of
// `call_defaults`, presets and derived settings written out. Nodes keep their places. An entry that causes an error may
// be missing.
YamlNode expanded_tree(YamlNode tree, Reporter& reporter);

// It has the keys of the expanded tree, without defaults and prose, and with the calls that the loader adds. What is
// unknown or invalid remains, and equals no valid value. The result serves only for comparison, and cannot be loaded.
YamlNode normal_form(const YamlNode& tree);

// Equal for all spellings of a value. A count or a plain number is written as such, and any other value is not.
std::string normal_value(const Parameter& parameter, const YamlNode& node);

}  // namespace orrery::challenge
