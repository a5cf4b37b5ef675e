// The section `deployment.rolling_update`, and the settings that a new version can change.
#pragma once

#include <cstdint>
#include <string_view>

#include "base/core/parameters.h"

namespace orrery::deployment {

// Numbers of instances during a rollout. Those that are being removed do not count.
struct RolloutBounds {
  int replicas = 0;
  int total_max = 0;
  int available_min = 0;
};

enum class Strategy : std::uint8_t { rolling, recreate, stateful_set, parallel_stateful_set };

// These take the values of a supervised group.
Strategy strategy(const ParameterValues& values);
inline bool is_stateful_set(const ParameterValues& values) { return strategy(values) >= Strategy::stateful_set; }
RolloutBounds rollout_bounds(const ParameterValues& values, int replicas);
// The time from ready to available, which includes the wait at a readiness gate.
Duration min_ready(const ParameterValues& values);
Duration progress_deadline(const ParameterValues& values);

// Whether instances of one group can differ in a setting. Other groups and the checkers rely on the remaining ones.
// `path` is below the group. `setting` is nullptr for a section.
bool can_differ_by_version(std::string_view path, const Parameter* setting);

}  // namespace orrery::deployment
