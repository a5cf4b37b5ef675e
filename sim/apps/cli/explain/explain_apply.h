// `explain --apply`: writes the repaired scenario. Errors are one line.
#pragma once

#include <string>

#include <tl/expected.hpp>

#include "scenario/editing/overrides.h"

namespace orrery::cli {

// Writes the text with the options' overrides. Its relative input files are named from the new folder. Returns the
// text.
EditedText write_repaired(const std::string& path, const ScenarioText& source, const LoadOptions& options);

// By diff(1), which every POSIX system has.
tl::expected<std::string, std::string> unified_diff(const ScenarioText& before, const std::string& after,
                                                    const std::string& after_name);

}  // namespace orrery::cli
