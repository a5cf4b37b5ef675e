// A change to a scenario has one form, which serves both `--set` and the user's text.
#pragma once

#include "scenario/document/yaml_edit.h"
#include "scenario/language/settings.h"
#include "scenario/loader.h"

namespace orrery::editing {

// The text that runs as `source` does with the options' variant and overrides. It keeps the comments and the layout.
//
// The variants remain, so the result is loaded with the same variant. A change goes into that variant only if the
// variant decides the setting, or if another variant would become invalid. The result is always a valid scenario.
EditedText with_overrides(const ScenarioText& source, const LoadOptions& options);
// The same without that promise, for a stored run, whose input files may be gone.
EditedText with_unchecked_overrides(const ScenarioText& source, const LoadOptions& options);

// Removes the knobs and the variants' settings whose paths name something in `before`, but no longer in `file`.
void drop_lost_paths(YamlNode& file, const YamlNode& before);

}  // namespace orrery::editing
