// The map of limits for a terminal, and as a picture.
#pragma once

#include <string>

#include "apps/cli/explain/explain_text.h"

namespace orrery::cli {

// The report must have limits. `command` repeats the explained run.
std::string limits_text(const explain::Report& report, const std::string& command, const ExplainLayout& layout);
// The tooltip of each cell has the command that repeats it.
std::string limits_svg(const explain::Report& report, const std::string& command);

}  // namespace orrery::cli
