// The names of the files that a scenario reads, for commands that write the scenario into another folder.
#pragma once

#include <map>
#include <string>

#include "base/input/input_files.h"
#include "scenario/loader.h"

namespace orrery {

// Of all variants, by the name that the scenario uses.
std::map<std::string, NamedInput> named_inputs(const ScenarioText& text);

using InputRenames = std::map<std::string, std::string>;  // from the old name to the new one
// Leaves the scenario's prose alone.
void rename_inputs(YamlNode& root, const InputRenames& names);

}  // namespace orrery
