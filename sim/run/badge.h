// A run's outcome as one colour and a few words.
#pragma once

#include <string>

#include "run/outcome.h"

namespace orrery {

struct Badge {
  Light light = Light::green;
  std::string text = {};  // "✗ 716 requests failed; 30 requests were late". It names every cost
  std::string note = {};  // says which expectations were set aside; usually empty
};

// After a change, only the goals count. Otherwise any failed expectation is news, and is told first.
Badge badge_of(const Scenario& scenario, const RunResult& result, bool is_after_change);

// Whether there is anything to repair. A run that meets its goals can still have harm.
bool has_harm(const Scenario& scenario, const RunResult& result);

// The result with its `outcome`, which includes the `light` and the `text` of its badge.
nlohmann::ordered_json judged_json(const Scenario& scenario, const RunResult& result);

}  // namespace orrery
