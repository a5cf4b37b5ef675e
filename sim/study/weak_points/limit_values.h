// Which assumed values are limits, and which other values they could have.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/core/parameters.h"
#include "study/explain/assumptions.h"

namespace orrery::weak_points {

// Round values within the setting's range, in ascending order.
struct LimitValues {
  std::vector<std::string> lower;
  std::optional<std::string> higher;  // the first one that is at least four times the assumed value
  bool is_time = false;
};

// Nothing unless the setting is a count, a time, a size, a rate or a number of cores.
std::optional<LimitValues> limit_values(const Parameter& setting, std::string_view assumed);
// The same for a value of the scenario. The load, the work and the number of instances are not limits.
std::optional<LimitValues> limit_values(const Scenario& scenario, const YamlNode& root,
                                        const explain::Assumption& assumed);

}  // namespace orrery::weak_points
