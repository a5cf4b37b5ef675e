// A change to a scenario has one form, which serves both `--set` and the user's text.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "scenario/document/yaml_edit.h"
#include "scenario/loader.h"

namespace orrery::moves {

using Overrides = std::vector<std::pair<std::string, std::string>>;  // path and value, as in LoadOptions

// The text that runs as `source` does with the options' variant and overrides. It keeps the comments and the layout.
//
// The variants remain, so the result is loaded with the same variant. A change goes into that variant only if the
// variant decides the setting, or if another variant would become invalid. The result is always a valid scenario.
EditedText with_overrides(const ScenarioText& source, const LoadOptions& options);

}  // namespace orrery::moves
