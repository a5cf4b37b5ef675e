// An edit can leave another setting without an effect, which the loader refuses. So whatever edits a scenario for the
// user removes such settings, and makes such faults optional. That changes no run.
#pragma once

#include <string>
#include <vector>

#include "scenario/loader.h"

namespace orrery {

struct TrimmedText {
  std::string text;
  std::vector<std::string> removed = {};  // paths, as the file spells them
};

// Changes nothing if the scenario has other errors.
TrimmedText without_idle_settings(ScenarioText source);

// The places of the settings that the loader refuses because they have no effect. loader.cpp defines it.
std::vector<Place> idle_places(const ScenarioText& source);

}  // namespace orrery
