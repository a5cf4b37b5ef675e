// A run as a scenario file of its own: the text that it was run from, with what was changed and broken written into it.
#pragma once

#include <string>

#include "run/run_file/run_file.h"
#include "scenario/document/yaml_edit.h"

namespace orrery::view {

// The text with one fault more at the end of its list; `fault` is a map such as "{ at: 2s, crash: server-1 }".
EditedText withFault(const std::string& text, const std::string& id, const std::string& fault);
// The text that runs as it does with `--seed`.
EditedText withSeed(const std::string& text, std::uint64_t seed);

// Run with the same variant, the text gives the same run. The changes apply to all variants, or only to this one if
// they would make another invalid, as a fault does on a node that it lacks.
EditedText scenarioOfBranch(const run_file::Head& head);

}  // namespace orrery::view
