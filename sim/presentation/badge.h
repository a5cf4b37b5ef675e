// A run's outcome as one colour and a few words.
#pragma once

#include <cstdint>
#include <string>

#include "run/outcome.h"

namespace orrery::gui {

enum class Light : std::uint8_t { green, amber, red };

// A better outcome never has a worse light, because each limit is itself an outcome. `accepted` is a share of
// failed requests (run/goals.h).
Light light_of(const RunOutcome& outcome, double accepted);

struct Badge {
  Light light = Light::green;
  std::string text = {};  // "✗ 716 requests failed"
  std::string note = {};  // says which expectations were set aside; usually empty
};

// After a change, only the goals count. Otherwise any failed expectation is news, and is told first.
Badge badge_of(const Scenario& scenario, const RunResult& result, bool is_after_change);

}  // namespace orrery::gui
