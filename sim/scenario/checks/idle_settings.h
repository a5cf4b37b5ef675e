// Finds the settings that have no effect because of another one.
#pragma once

#include "parts/kit/system_graph.h"
#include "scenario/language/fields.h"

namespace orrery {

// Adds to LoadContext::conditional. `written` is the group as the file has it.
void find_idle_settings(LoadContext& load, const YamlNode& written, const GroupSpec& group);
// The same for an autoscaler that makes no decision before the run ends. `root` is the whole file.
void find_idle_autoscaler(LoadContext& load, const YamlNode& root, const GroupSpec& group, Duration run_for);

}  // namespace orrery
