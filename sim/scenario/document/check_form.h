// Checks a whole lesson or exercise file against the declaration of its keys. Their readers rely on this check, whereas
// those of a scenario check each section as they read it.
#pragma once

#include "scenario/diagnostics.h"
#include "scenario/document/yaml_tree.h"
#include "scenario/language/language.h"

namespace orrery {

// Reports a newer format, unknown and missing keys, and values of the wrong form. `file` is the top-level section.
void check_form(const YamlNode& root, const language::Section& file, Reporter& reporter);

}  // namespace orrery
