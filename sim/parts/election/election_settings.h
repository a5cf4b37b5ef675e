// The section `election` of a group whose instances compete for leadership through a coordination service.
#pragma once

#include <span>
#include <string>

#include "parts/kit/system_graph.h"

namespace orrery::election {

enum class Recipe : std::uint8_t { etcd, zookeeper, kubernetes };

// Kubernetes: a candidate waits between 1 and 1 + kRetryJitter retry periods.
inline constexpr double kRetryJitter = 1.2;

std::span<const Parameter> parameters();
inline bool has_election(const ParameterValues& values) { return values.has("election.coordinator"); }

struct Settings {
  explicit Settings(const ParameterValues& values);

  const GroupSpec* coordinator = nullptr;  // nullptr outside a scenario
  Recipe recipe = Recipe::etcd;
  Duration lease_duration, renew_deadline, retry_period;
  bool watches_all = false, releases_on_stop = true, uses_wall_clock = false;
};

// As NodeKind::misfit, for a group that has the section.
std::string misfit(const GroupSpec& group);

}  // namespace orrery::election
