// Judges the settings that have no effect, which are called idle. A setting is idle if no variant gives it an effect.
#pragma once

#include <string>
#include <vector>

#include "scenario/language/fields.h"

namespace orrery {

// The paths that a user can change without editing the file, as keys in declared names.
struct Adjustments {
  std::vector<std::vector<std::string>> paths;  // of overrides and knobs
  bool has_overrides = false;
};

// Refuses each idle setting, and returns their places. One that an adjustment can switch on or has switched off is
// meant for other runs, so it gets at most a warning.
std::vector<Place> report_idle_settings(LoadContext& load, const Adjustments& adjustments);

}  // namespace orrery
