// A run's outcome as one colour and a few words.
#pragma once

#include <string>

#include "run/outcome.h"

namespace orrery {

struct Badge {
  Light light = Light::green;
  // "✗ Does not pass: 716 requests failed; 30 requests were late". It names every cost, and only a failed run has "✗".
  std::string text = {};
};

// A failed run is red, and an undecided one is not green. A red run that passes names the harms that are accepted.
Badge badge_of(const Scenario& scenario, const RunResult& result);

// Whether there is anything to repair. A run that meets its goals can still have harm.
bool has_harm(const Scenario& scenario, const RunResult& result);

// The result with its `outcome`, which includes the `light` and the `text` of its badge.
nlohmann::ordered_json judged_json(const Scenario& scenario, const RunResult& result);

}  // namespace orrery
