// Checks the `terms:` of a scenario against the glossary.
#pragma once

#include <string>

#include "scenario/diagnostics.h"

namespace orrery::reference {

// One located warning for each undefined term. Other problems in the text are left to the scenario loader.
Diagnostics check_terms(const std::string& file_name, const std::string& yaml_text);

}  // namespace orrery::reference
